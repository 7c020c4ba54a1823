import { join } from "node:path"
import { describe, expect, test } from "vitest"
import { fileIn, quorate, toyDemonstration } from "../../../test/helpers/toy-io.ts"
import { store, storeRoot, storeText } from "../../../test/helpers/toys/toy-store.ts"

const root = storeRoot()
const run = (...words: string[]) => quorate(root, words, {}, toyDemonstration, [store])
const check = (keys: object, ...words: string[]) => run("check", fileIn(root, "store.yaml", storeText(keys)), ...words)
const vary = { size: [{ nodes: 3 }, { nodes: 2 }] }

describe.each([
  ["mixed", [], "passed"],
  ["swarm", ["--strategy", "swarm"], "passed"],
  ["events", ["--strategy", "events"], "passed"],
  ["races", ["--strategy", "races"], "passed"],
  ["exhaustive", ["--engine", "exhaustive", "--set", "nodes=2"], "holds"],
])("%s", (name, words, verdict) => {
  test("lists a known bug with a trace that replays, and continues", () => {
    const { code, out } = check({}, ...words, "--json", "--trace-dir", join(root, name))
    const report = JSON.parse(out)
    expect([code, report.verdict]).toEqual([0, verdict])
    expect(report.knownDefects).toMatchObject([{ id: "forgotten-epoch", property: "epochs-stay", length: 3 }])
    const [{ traceFile }] = report.knownDefects
    expect(run("replay", traceFile).code).toBe(1)
    expect(run("replay", traceFile, "--set", "rules.restart=keepsEpoch").code).toBe(0)
  })

  test("counts it in the first line, and does not say that nothing broke", () => {
    const { out } = check({}, ...words)
    expect(out.split("\n")[0]).toMatch(/store.yaml, but hit 1 known bug$/)
    expect(out).toContain("Bugs of the modelled release (see bugs ID; --strict fails): forgotten-epoch")
    expect(out).toContain(verdict === "holds" ? "only with the known bugs fixed in the model" : "are no proof")
    expect(out).toContain("! Runs with these faults skip some properties: wipes")
    expect(check({}, ...words, "--verbose").out).not.toContain("none of these runs")
    expect(check({}, ...words, "--verbose").out).toContain(
      "! epochs-stay: No epoch falls (violated by forgotten-epoch)",
    )
  })

  test.each([
    [{ allowedLosses: {}, config: { budgets: { wipes: 0 } } }, ["--strict"], "epochs-stay"],
    [{ config: { rules: { restart: "keepsEpoch" } } }, ["--strict"], "values-stay"],
    [{}, ["--set", "rules.restart=forgetsEpoch"], "epochs-stay"],
    [{}, ["--set", "rules={restart: forgetsEpoch}"], "epochs-stay"],
  ])("exempts nothing of %j with %j", (keys, more, property) => {
    const { code, out } = check(keys, ...words, ...more, "--json")
    expect([code, JSON.parse(out).violation.property]).toEqual([1, property])
  })

  test("names a changed rule on which no step depended, and a budget that was never spent", () => {
    const withBudgets = (budgets: object, output = "--json") => {
      const config = { rules: { restart: "keepsEpoch" }, budgets }
      return check({ config, properties: ["epochs-stay"] }, ...words, output)
    }
    const { out, err } = withBudgets({ crashes: 0, writes: 0, wipes: 1 })
    expect(JSON.parse(out).unused).toMatchObject({ rules: ["rules.restart=keepsEpoch"], budgets: ["wipes"] })
    expect(err).toContain("! No effect seen: rules.restart=keepsEpoch, budgets.wipes")
    expect(withBudgets({ crashes: 0, writes: 0, wipes: 1 }, "--verbose").out).toMatch(
      /! No step depended on rules.restart=keepsEpoch.*! No .* budgets.wipes/s,
    )
    expect(JSON.parse(withBudgets({ wipes: 1 }).out).unused).toMatchObject({ rules: [], budgets: [] })
  })

  test("reports anything else as violated", () => {
    const { code, out } = check({}, ...words, "--set", "rules.acknowledgement=atOnce", "--json")
    expect([code, JSON.parse(out).violation]).toMatchObject([1, { property: "values-stay", length: 2 }])
  })
})

test("a saved search, which fixes the known bugs from the start, says so and names its bound", () => {
  const { out } = check({}, "--engine", "exhaustive", "--depth", "6", "--checkpoint", join(root, "fixed.search"))
  expect(out).toContain("Proved up to the bound that you set, but only with the known bugs fixed in the model.")
  expect(out).toContain("! Paths were cut short by the depth limit (6).")
})

test("a pass says where the traces of known bugs are", () => {
  expect(check({}, "--trace-dir", join(root, "kept")).out).toContain(`Their traces: ${join(root, "kept", "known")}\n`)
})

test("--verbose says what was swept, which bugs it hit, and after which faults it checked less", () => {
  const text = check({ vary }, "--runs", "480", "--verbose").out.replace(/\s+/g, " ")
  expect(text).toContain("480 runs in 3 clusters")
  expect(text).toContain("Swept: every pair of crashes and wipes with one write, to the end (2 searches")
  expect(text).toContain("! forgotten-epoch violates epochs-stay in 3 steps")
  expect(text).toContain("which the faults may violate by design wipes: values-stay")
})

test("a pass says so if many runs saw few states", () => {
  const tiny = { otherBudgets: 0, config: { nodes: 1, budgets: { writes: 1 } } }
  expect(check(tiny, "--runs", "1000").out).toContain("! 1,000 runs saw only 4 distinct states")
  expect(check({}).out).not.toContain("saw only")
})

test("a violation is named before it is shrunk, and its trace has its own cluster", () => {
  const { out, err } = check({ vary }, "--set", "rules.acknowledgement=atOnce", "--trace-dir", join(root, "found"))
  expect(err).toMatch(/values-stay is violated after \d+ runs?\. Shrinking the trace/)
  expect(out).toContain("With these settings: nodes=2")
  expect(run("replay", /Replay: +quorate replay (\S+)/.exec(out)?.[1] ?? "").code).toBe(1)
})

test("--budget is used up, unless --runs is given", () => {
  const runsWith = (...words: string[]) =>
    JSON.parse(check({ run: { runs: 5 } }, "--budget", "0.3s", "--json", ...words).out).runs
  expect(runsWith("--runs", "20")).toBe(20)
  expect(runsWith()).toBeGreaterThan(20)
})

test.each([[[]], [["--strict"]], [["--set", "rules.copying=toFirstLife"]]])(
  "merged shards give the report of one check: %j",
  (set) => {
    const words = [...set, "--runs", "600", "--json"]
    const files = [1, 2, 3].map((n) => fileIn(root, `${n}.json`, check({ vary }, ...words, "--shard", `${n}/3`).out))
    const reportIn = ({ out }: { out: string }) => ({ ...JSON.parse(out), seconds: 0 })
    expect(reportIn(run("merge", ...files, "--json"))).toEqual(reportIn(check({ vary }, ...words)))
  },
)

test.each([
  [{ knownDefects: ["forgoten-epoch"] }, /store.yaml:\d+:\d+: knownDefects.0: .* did you mean forgotten-epoch\?/],
  [{ allowedLosses: { wipe: [] } }, /store.yaml:\d+:\d+: allowedLosses.wipe: expected a known budget, .*wipes\?/],
  [{ allowedLosses: { wipes: ["value-stay"] } }, /allowedLosses.wipes.0: expected a known property, .*values-stay\?/],
  [{ vary: { size: [{ node: 2 }] } }, /store.yaml:\d+:\d+: vary.size.0: node=2: expected a known key.*nodes\?/],
  [{ vary: { size: [{ nodes: 9 }] } }, /vary.size.0: nodes=9: nodes: expected/],
  [{ vary: { size: [] } }, /vary.size: expected/],
])("%j is rejected with its place", (keys, message) => {
  expect(check(keys)).toMatchObject({ code: 65, err: expect.stringMatching(message) })
})
