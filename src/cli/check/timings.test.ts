import { join } from "node:path"
import { expect, test } from "vitest"
import { fileIn, quorate, toyDemonstration } from "../../../test/helpers/toy-io.ts"
import { store, storeRoot } from "../../../test/helpers/toys/toy-store.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"

const root = storeRoot()
const run = (...words: string[]) => quorate(root, words, { width: 200 }, toyDemonstration, [store])
const on = (action: string, node: number) => ({ action, choice: { node } })
const write = { action: "Write", choice: {} }
const settledWrite = [write, on("Copy", 1), on("Copy", 2), { action: "Acknowledge", choice: {} }]

function checkCommand(
  steps: readonly object[],
  { knownBugs, ...rules }: Readonly<Record<string, unknown>>,
  ...words: string[]
): readonly string[] {
  const config = { nodes: 2, rules, budgets: { writes: 2, crashes: 2, elections: 2, wipes: 2 } }
  const trace = { property: "epochs-stay", model: "store", config, steps, knownBugs }
  return ["check", fileIn(root, "trace.yaml", JSON.stringify(trace)), "--runs", "60", ...words]
}

const check = (...parts: Parameters<typeof checkCommand>) => run(...checkCommand(...parts))
const inStore = { root, systems: [store] }

test("another timing violates another property than the trace's own, with only the events that it needs", () => {
  const steps = [on("Elect", 1), ...settledWrite, on("Crash", 2)]
  const folder = join(root, "found")
  const { code, out } = check(steps, { copying: "toFirstLife" }, "--json", "--trace-dir", folder)
  const [violation] = JSON.parse(out).violations
  expect([code, violation.property, violation.steps]).toEqual([1, "values-spread", [write, on("Crash", 2)]])
  expect(run("replay", violation.traceFile).code).toBe(1)
  expect(check(steps, {}).code).toBe(0)
})

test("a pass counts its timings, and names an event that was never possible", async () => {
  const steps = [...settledWrite, on("Restart", 1), on("Crash", 2)]
  expect(await expectTranscript("transcripts/trace-timings.txt", checkCommand(steps, {}), inStore)).toMatchObject({
    code: 0,
  })
  const { timings } = JSON.parse(check(steps, {}, "--json").out)
  expect(timings).toMatchObject({ tried: 60, complete: 0, events: [0, 60, 0].map((impossible) => ({ impossible })) })
})

test("some timings let the cluster settle before each event, and others do not", () => {
  const { complete, settled } = JSON.parse(check([...settledWrite, write, on("Crash", 1)], {}, "--json").out).timings
  expect([complete, settled > 0, settled < 60]).toEqual([60, true, true])
})

test("a trace that violates its property as it is written does so in the first timing", () => {
  const { code, err } = check([on("Elect", 1), on("Crash", 1), on("Restart", 1)], {}, "--strict")
  expect([code, err]).toEqual([1, expect.stringContaining("epochs-stay is violated after 1 timing.")])
})

test("a known bug that violates the trace's property fails, and hides no other violation once it is accepted", () => {
  const steps = [on("Elect", 1), on("Crash", 1), on("Restart", 1), ...settledWrite, on("Wipe", 2)]
  const cause = { kind: "known-bug", id: "forgotten-epoch" }
  expect(JSON.parse(check(steps, {}, "--json").out).violations).toMatchObject([{ property: "epochs-stay", cause }])
  expect(JSON.parse(check(steps, { knownBugs: [cause.id] }, "--json").out)).toMatchObject({
    violations: [{ property: "values-stay" }],
    tolerated: [{ cause, because: "accepted" }],
  })
})

test.each(["--engine exhaustive", "--strategy races", "--depth 5", "--shard 1/2", "--deadlock", "--all"])(
  "%s is rejected",
  (flag) => {
    const { code, err } = check(settledWrite, {}, ...flag.split(" "))
    expect([code, err]).toEqual([64, expect.stringContaining(" is for a scenario, but ")])
  },
)

test("a trace without events is rejected", () => {
  expect(check([], {})).toMatchObject({ code: 64, err: expect.stringContaining("expected a fault or a request") })
})
