import { spawnSync } from "node:child_process"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { bundledCommand } from "../../../scripts/bundled-command.ts"
import { fileIn, quorateLive } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { moduleProject } from "../../../test/helpers/user-modules.ts"
import { packageRoot } from "../../support/package-root.ts"

const run = (...argv: string[]) => quorateLive(packageRoot, argv, { width: 1000 })
const json = async (...argv: string[]) => JSON.parse((await run(...argv, "--json")).out)

const counter = (limit: number) =>
  moduleProject(`
  export const state = { count: 0, budgets: { adds: 3 } }
  export const actions = [{ name: "Add", kind: "workload", spends: "adds", choices: [1, 2], guard: (now) => now.budgets.adds > 0,
    effect(draft, step) { draft.count += step; draft.budgets.adds -= 1 } }]
  export const model = { name: "counter", initial: state, actions }
  export const properties = [{ kind: "always", name: "small", says: "Small", broken: ({ count }) => (count > ${limit} ? { count } : null) }]`)

test.each(["--strategy=mixed", "--strategy=swarm", "--engine=exhaustive"])(
  "threads check a user's model with %s",
  (how) => {
    const check = (limit: number) => {
      const argv = [bundledCommand(), "check", "--module", counter(limit).module, how, "--workers=2", "--json"]
      const { stdout, stderr } = spawnSync(process.execPath, argv, { encoding: "utf8" })
      expect(stderr).not.toContain("note:")
      return JSON.parse(stdout)
    }
    expect(check(5)).toMatchObject({ verdict: "violated", violations: [{ length: 3 }] })
    expect(check(6)).toMatchObject({ verdict: how.includes("exhaustive") ? "holds" : "passed" })
  },
)

test("a search in which every state has a new value goes on in one thread", () => {
  const { module } = moduleProject(`
  export const model = { name: "words", initial: { word: "" }, actions: [{ name: "Add", kind: "workload", choices: ["a", "b"],
    guard: ({ word }) => word.length < 13, effect: (draft, letter) => (draft.word += letter) }] }
  export const properties = [{ kind: "always", name: "short", says: "Short", broken: ({ word }) => (word.length > 13 ? {} : null) }]`)
  const argv = [bundledCommand(), "check", "--module", module, "--engine=exhaustive", "--workers=2", "--json"]
  const { stdout } = spawnSync(process.execPath, argv, { encoding: "utf8" })
  expect(JSON.parse(stdout)).toMatchObject({ verdict: "holds", states: { distinct: 2 ** 14 - 1 }, workers: 1 })
})

test("its trace is saved, replayed and drawn", async () => {
  const { module, found, folder } = counter(5)
  const { out } = await run("check", "--module", module, "--trace-dir", found)
  expect(out).toContain(`check --module ${module} --seed 1`)
  const replay = ["replay", join(found, "small.yaml"), "--module", module]
  for (const picture of ["--svg", "--mermaid"])
    expect(await run(...replay, picture)).toMatchObject({ code: 1, out: expect.stringContaining("count 4 → 6") })
  await run(...replay, "--html", join(folder, "page.html"))
  expect(readFileSync(join(folder, "page.html"), "utf8")).toContain("count 4 → 6")
  expect(await run(...replay, "--shrink")).toMatchObject({ code: 1 })
  expect(await run(...replay.slice(0, 2))).toMatchObject({ code: 65, err: expect.stringContaining("Pass --module") })
})

test.each(["mixed", "swarm"])("its shards of the strategy %s merge", async (strategy) => {
  const { module, folder } = counter(6)
  const check = ["check", "--module", module, "--strategy", strategy, "--runs=48"]
  const reports = []
  for (const index of [1, 2])
    reports.push(fileIn(folder, `${index}.json`, (await run(...check, `--shard=${index}/2`, "--json")).out))
  expect(await json("merge", ...reports, "--module", module)).toMatchObject({
    verdict: "passed",
    states: (await json(...check)).states,
  })
})

test("list and a scenario file know it", async () => {
  const { module, folder } = counter(6)
  expect(await expectTranscript("transcripts/own-model-list.txt", ["list", "--module", module])).toMatchObject({
    code: 0,
  })
  const scenario = fileIn(folder, "own.yaml", "{ model: counter, about: All states, run: { engine: exhaustive } }")
  expect(await json("check", scenario, "--module", module)).toMatchObject({
    verdict: "holds",
    states: { distinct: 10 },
  })
  expect((await run("check", module)).err).toContain(`check --module ${module}`)
})

test.each([
  ["export const model = () => ({})", "model is a function"],
  ['export const model = { name: "a", initial: {}, actions: [] }', "no properties"],
  ['export const model = { name: "a", initial: [{}], actions: [] }', "withInitialStates"],
  ['export const modell = { name: "a", initial: {}, actions: [] }', "did you mean model"],
  ['export const model = { name: "a", initial: {}, actions: [], story: { summary() {} } }', "story.happenings must be"],
  [
    `export const model = { name: "a", initial: { budgets: { crashes: 1 } },
    actions: [{ name: "Crash", kind: "fault", spends: "crash", choices: [1], guard() {}, effect() {} }] }`,
    "did you mean crashes",
  ],
  ["export const state = {}; export const action = []", "did you mean actions"],
])("%s is rejected", async (code, message) => {
  expect(await run("check", "--module", moduleProject(code).module)).toMatchObject({
    code: 65,
    err: expect.stringContaining(message),
  })
})

test("random runs check liveness in a model that never settles, or say that they have not", async () => {
  const { module } = moduleProject(`
    const action = (name, isPossible) => ({ name, kind: "protocol", choices: [1], guard: () => isPossible, effect: ({ isOn }) => ({ isOn: !isOn }) })
    export const model = { name: "lamp", initial: { isOn: false }, actions: [action("Switch", true), action("Never", false)], terminal: true }
    export const properties = [
      { kind: "always", name: "fine", says: "", broken: () => null },
      { kind: "afterHealing", name: "dark", says: "", broken: ({ isOn }) => (isOn ? {} : null) },
    ]`)
  expect(await json("check", "--module", module, "--runs=100")).toMatchObject({ verdict: "violated" })
  expect(await run("check", "--module", module, "--runs=1")).toMatchObject({
    code: 2,
    out: expect.stringContaining("no run checked dark"),
  })
  expect(await run("check", "--module", module, "--property=fine", "--runs=5")).toMatchObject({
    out: expect.stringContaining("Your actions that never ran: Never"),
    err: expect.stringContaining("Not used: model.terminal"),
  })
})

const sized = (properties = "[small(limit)]", more = "") =>
  moduleProject(`import { action, always, withSettings } from "quorate"
  const small = (limit) => always({ name: "small", says: "Small", broken: ({ count }) => (count > limit ? { count } : null) })
  const add = (size) => action("Add", { kind: "protocol", guard: ({ count }) => count < size, effect: (draft) => draft.count++ })
  export const counter = withSettings({ size: 3, limit: 4 }, ({ size, limit }) => ({
    model: { name: "counter", initial: { count: 0 }, actions: [add(size)] }, properties: ${properties} }))
  ${more}`)

function spawnCommand(...argv: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [bundledCommand(), ...argv, "--json"], {
    encoding: "utf8",
  })
  return { code: status, err: stderr, json: JSON.parse(stdout) }
}

test("--set changes the settings of the model and its properties, in all threads, and a trace keeps them", () => {
  const { module, found } = sized()
  const check = (...more: string[]) =>
    spawnCommand("check", "--module", module, "--engine=exhaustive", "--workers=2", ...more)
  expect(check().json).toMatchObject({ verdict: "holds", states: { distinct: 4 } })
  expect(check("--set=size=9", "--set=limit=9").json).toMatchObject({ verdict: "holds", states: { distinct: 10 } })
  expect(check("--set=size=9", "--set=limit=6", "--trace-dir", found).json.violations[0]).toMatchObject({
    where: { count: 7 },
  })
  expect(spawnCommand("replay", join(found, "small.yaml"), "--module", module).code).toBe(1)
})

test.each([
  ["did you mean size", [], "--set=siz=4"],
  ["expected a whole number", [], "--set=size=many"],
  ["must not depend on the settings", ["[{ ...small(limit), name: 'up-to-' + limit }]"], "--set=limit=5"],
  ["it exports both counter and properties", [undefined, "export const properties = []"], "--set=size=4"],
])("a mistake with settings is named: %s", (message, parts, option) => {
  const { module } = sized(...parts)
  expect(spawnCommand("check", "--module", module, option)).toMatchObject({ err: expect.stringContaining(message) })
})
