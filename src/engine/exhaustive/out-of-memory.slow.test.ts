import { expect, test } from "vitest"
import { consistent, someoneCommits, twoPhase } from "../../../test/helpers/toys/two-phase.ts"
import { action, type Model } from "../model.ts"
import { afterHealing, type Property, sometimes } from "../property.ts"
import { replay } from "../replay.ts"
import { exhaustive } from "./exhaustive.ts"

type State = ReturnType<typeof twoPhase>["initial"]

/** Memory that runs out at one check before a search needs more, and is sufficient at all others. */
function endsOnce(at: number): (needed: number) => number {
  let calls = 0
  return (needed) => {
    if (needed > 0) calls += 1
    return needed > 0 && calls === at ? 0 : Number.POSITIVE_INFINITY
  }
}

/** Memory that runs out for good. */
function endsAt(at: number): () => number {
  let calls = 0
  return () => {
    calls += 1
    return calls >= at ? 0 : Number.POSITIVE_INFINITY
  }
}

const model = twoPhase(6)
const whole = exhaustive(model, [consistent, someoneCommits])

test.each([1, 2, 7, 15])("without rows, states are compared by their hashes (memory ends at check %i)", (at) => {
  const { fingerprints, ...report } = exhaustive(model, [consistent, someoneCommits], { memoryLeft: endsOnce(at) })
  const { bytesPerState: _theirs, learned: _learned, ...same } = whole
  expect(report).toMatchObject(same)
  expect(fingerprints?.odds).toBeGreaterThan(0)
  expect(fingerprints?.odds).toBeLessThan(1e-9)
})

test("the report has no probability of missed states where all rows were kept", () => {
  expect(whole.fingerprints).toBeUndefined()
  expect(exhaustive(model, [], { memoryLeft: () => 2 ** 40 }).fingerprints).toBeUndefined()
})

test.each([1, 5, 12])("a violation that is found after memory ended (at check %i) has a shortest trace", (at) => {
  const wrong = twoPhase(6, "broken")
  const { violation, fingerprints } = exhaustive(wrong, [consistent], { memoryLeft: endsOnce(at) })
  expect(violation).toEqual(exhaustive(wrong, [consistent]).violation)
  expect(violation?.shortest).toBe(true)
  const run = replay(wrong, violation?.steps ?? [])
  const last = run.states.at(-1) as State
  expect(run.kind).toBe("replayed")
  expect(consistent.kind === "always" && consistent.broken(last)).not.toBeNull()
  expect(fingerprints).toBeDefined()
})

test("a goal can be reached after memory ended", () => {
  const late: Property<State> = sometimes({
    name: "late",
    says: "",
    reached: (_before, { managers }) => Object.values(managers).every((one) => one === "committed"),
  })
  expect(exhaustive(model, [late], { memoryLeft: endsOnce(3) })).toMatchObject({ verdict: "holds" })
})

test.each([1, 2, 8, 20])("where memory ends for good at check %i, the report says what was proved", (at) => {
  const report = exhaustive(model, [consistent, someoneCommits], { memoryLeft: endsAt(at) })
  expect(report).toMatchObject({ verdict: "undecided", bounds: [{ bound: "memory" }] })
  expect(report.violation).toBeUndefined()
  expect(report.properties[0]?.verdict).toBe("undecided")
  const proved = report.provedDepth ?? 0
  const to = (depth: number): number => exhaustive(model, [], { depth }).states.distinct
  expect(report.depth).toBe(proved)
  expect(report.states.distinct).toBeGreaterThanOrEqual(to(proved))
  expect(report.states.distinct).toBeLessThanOrEqual(to(proved + 1))
})

test("fair runs are undecided where memory ended", () => {
  const decided: Property<State> = afterHealing({
    name: "decided",
    says: "",
    broken: ({ coordinator }) => (coordinator === "init" ? {} : null),
  })
  const { verdict, properties } = exhaustive(twoPhase(4), [decided], { memoryLeft: endsOnce(2) })
  expect([verdict, properties[0]?.verdict]).toEqual(["undecided", "undecided"])
  expect(exhaustive(twoPhase(4), [decided]).verdict).toBe("holds")
})

test("a run that does not heal is reported after memory ended, though a shorter one may exist", () => {
  const count = action<{ n: number }, null>("Count", {
    kind: "workload",
    choices: [null],
    guard: ({ n }) => n < 17_100,
    effect: (draft) => {
      draft.n += 1
    },
  })
  const counter: Model<{ n: number }> = {
    name: "counter",
    initial: { n: 0 },
    components: { n: "one" },
    actions: [count],
  }
  const few = afterHealing<{ n: number }>({ name: "few", says: "", broken: ({ n }) => (n === 17_000 ? { n } : null) })
  const { violation, fingerprints } = exhaustive(counter, [few], { memoryLeft: endsOnce(16_900) })
  expect(fingerprints).toBeDefined()
  expect(violation).toMatchObject({ property: "few", length: 17_000, shortest: null })
})
