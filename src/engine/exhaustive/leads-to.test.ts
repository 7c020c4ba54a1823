import { describe, expect, test } from "vitest"
import {
  type Action,
  action,
  afterHealing,
  always,
  assertModel,
  checkFairRun,
  checkLeadsToRun,
  exhaustive,
  explore,
  type LeadsTo,
  leadsTo,
  type Model,
  modelRun,
  unless,
} from "../index.ts"
import { withInitialStates } from "../initial-states.ts"

interface Place {
  at: number
}

/** An action with a step for each pair of places. */
const move = (name: string, edges: Record<number, number>, more: Partial<Action<Place>> = {}): Action<Place> => ({
  ...action<Place>(name, {
    kind: "protocol",
    guard: ({ at }) => at in edges,
    effect: ({ at }) => ({ at: edges[at] }),
  }),
  ...more,
})

const modelOf = (...actions: Action<Place>[]): Model<Place> => ({ name: "places", initial: { at: 0 }, actions })
const gets = (to: number, whenever: LeadsTo<Place>["whenever"] = "initially") =>
  leadsTo<Place>({ name: `gets-to-${to}`, says: "It gets there", whenever, eventually: ({ at }) => at === to })
const steps = (...names: string[]) => names.map((name) => ({ action: name, choice: {} }))

const swing = move("Swing", { 0: 1, 1: 0 })
const strong = modelOf(swing, move("Leave", { 1: 2 }))
const weak = modelOf(swing, move("Leave", { 1: 2 }, { fairness: "weak" }))

describe("fairness", () => {
  test("a step that is enabled again and again must happen only if it is strong", () => {
    expect(exhaustive(strong, [gets(2)]).verdict).toBe("holds")
    expect(exhaustive(weak, [gets(2)]).violation).toMatchObject({
      steps: [],
      loop: steps("Swing", "Swing"),
      where: { waitingSinceStep: 0 },
    })
  })

  test("afterHealing honours weak fairness", () => {
    const left = afterHealing<Place>({ name: "left", says: "", broken: ({ at }) => (at === 2 ? null : {}) })
    const run = { healing: [], loop: steps("Swing", "Swing") }
    expect([strong, weak].map((model) => exhaustive(model, [left]).verdict)).toEqual(["holds", "violated"])
    expect([strong, weak].map((model) => checkFairRun(model, left, { at: 0 }, run))).toEqual([null, {}])
  })

  test("a run may stop before workload, unless that is fair", () => {
    const check = (more: object) => exhaustive(modelOf(move("Ask", { 0: 1 }, { kind: "workload", ...more })), [gets(1)])
    expect(check({}).violation).toMatchObject({ steps: [] })
    expect(check({ fairness: "weak" }).verdict).toBe("holds")
  })

  test("any step of a group satisfies its fairness", () => {
    const grouped = { ...strong, actions: strong.actions.map((one) => ({ ...one, fairnessGroup: "all" })) }
    expect(exhaustive(grouped, [gets(2)]).verdict).toBe("violated")
  })

  test.each([
    [{ fairness: "week" }, 'fairness is "week"'],
    [{ fairnessGroup: 1 }, "fairnessGroup is 1"],
    [{ fairnessGroup: () => undefined }, "fairnessGroup returned undefined"],
    [{ kind: "fault", fairnessGroup: "a" }, "needs fairness too"],
    [{ fairness: "weak", fairnessGroup: "a" }, "both weak and strong"],
  ])("rejects %j", (more, message) => {
    const model = modelOf({ ...swing, fairnessGroup: "a" }, move("Leave", { 1: 2 }, more as object))
    expect(() => exhaustive(model, [gets(2)])).toThrow(message)
  })
})

test("a replay accepts only a fair loop that closes, and that waits in vain", () => {
  const loop = steps("Swing", "Swing")
  expect(checkLeadsToRun(weak, gets(2), { steps: [], loop })).not.toBeNull()
  expect(checkLeadsToRun(strong, gets(2), { steps: [], loop })).toBeNull()
  expect(checkLeadsToRun(weak, gets(2), { steps: [], loop: steps("Swing") })).toBeNull()
  expect(checkLeadsToRun(weak, gets(2), { steps: [], loop: [] })).toBeNull()
  expect(
    checkLeadsToRun(
      weak,
      gets(1, () => true),
      { steps: [], loop },
    ),
  ).toBeNull()
})

test("a replay rejects a loop in which nobody has begun to wait", () => {
  const run = { steps: [], loop: steps("Swing", "Swing") }
  const waitingAt = (place: number) => gets(2, ({ at }) => at === place)
  expect(checkLeadsToRun(weak, waitingAt(1), run)).toEqual({ waitingSinceStep: 1 })
  expect(checkLeadsToRun(weak, waitingAt(9), run)).toBeNull()
})

test("the root of several initial states is no state", () => {
  const from = (...all: number[]) =>
    withInitialStates<Place>(
      all.map((at) => ({ at })),
      { name: "places", actions: [move("Go", { 0: 1 })] },
    )
  expect(exhaustive(from(0, 5), [gets(1, ({ at }) => at === 0)]).verdict).toBe("holds")
  expect(exhaustive(from(0, 1), [gets(1)]).verdict).toBe("holds")
  expect(exhaustive(from(0, 5), [gets(0)]).violation?.where).toEqual({ waitingSinceStep: 1 })
})

test("a whenever that is never true is unreached", () => {
  expect(exhaustive(strong, [gets(2, ({ at }) => at === 9)])).toMatchObject({
    verdict: "unreached",
    properties: [{ verdict: "unreached" }],
  })
})

test("an exempt state begins no wait, so it does not count as checked", () => {
  const fromOne = gets(2, ({ at }) => at === 1)
  expect(exhaustive(weak, [unless(fromOne, ({ at }) => at === 1)]).verdict).toBe("unreached")
  expect(exhaustive(weak, [unless(fromOne, ({ at }) => at === 9)]).verdict).toBe("violated")
})

test("an exempt state ends the wait", () => {
  expect(exhaustive(weak, [unless(gets(2), ({ at }) => at === 1)]).verdict).toBe("holds")
  expect(exhaustive(weak, [unless(gets(2), ({ at }) => at === 9)]).verdict).toBe("violated")
})

test("many properties keep their own verdicts", () => {
  const many = Array.from({ length: 70 }, (_, index) => [
    { ...gets(index === 66 ? 2 : 1), name: `leads-${index}` },
    afterHealing<Place>({ name: `heals-${index}`, says: "", broken: ({ at }) => (index === 66 && at < 2 ? {} : null) }),
  ])
  const { properties } = exhaustive(weak, many.flat(), { all: true })
  expect(properties.filter(({ verdict }) => verdict !== "holds").map(({ name }) => name)).toEqual([
    "leads-66",
    "heals-66",
  ])
})

test("a resumed search decides it", () => {
  const resumed = (model: Model<Place>) => {
    let saved: number[] = []
    const save = (parts: Iterable<Uint8Array>) => {
      saved = [...parts].flatMap((part) => [...part])
    }
    const first = exhaustive(model, [gets(2)], { depth: 2, checkpoint: { isDue: () => false, save, load: undefined } })
    const load = (count: number) => Uint8Array.from(saved.splice(0, count))
    return [first.verdict, exhaustive(model, [gets(2)], { checkpoint: { isDue: () => false, save, load } }).verdict]
  }
  expect(resumed(strong)).toEqual(["undecided", "holds"])
  expect(resumed(weak)).toEqual(["undecided", "violated"])
})

describe("a check that cannot decide leadsTo says so", () => {
  const undecided = { verdict: "undecided", properties: [{ verdict: "undecided" }] }

  test("limits", () => {
    expect(exhaustive(strong, [gets(2)], { depth: 2 })).toMatchObject(undecided)
    expect(exhaustive(strong, [gets(2)], { maxStates: 1 })).toMatchObject(undecided)
    let isStopped = false
    const onProgress = ({ fairStates }: { readonly fairStates?: number }) => {
      isStopped = fairStates !== undefined
    }
    expect(exhaustive(strong, [gets(2)], { onProgress, shouldStop: () => isStopped })).toMatchObject(undecided)
  })

  test("an earlier violation, unless the search goes on", () => {
    const both = [gets(2), always<Place>({ name: "stays", says: "", broken: ({ at }) => (at === 1 ? {} : null) })]
    expect(exhaustive(strong, both).properties[0]?.verdict).toBe("undecided")
    expect(exhaustive(strong, both, { all: true }).properties[0]?.verdict).toBe("holds")
  })

  test("random runs and symmetry", () => {
    expect(explore(strong, [gets(2)], { runs: 5 })).toMatchObject(undecided)
    expect(() => assertModel(strong, [gets(2)])).toThrow("Use exhaustive")
    expect(() => modelRun(strong, [gets(2)])).toThrow("Use exhaustive")
    const symmetry = [{ of: "places", members: [7, 8], renaming: {} }]
    expect(() => exhaustive({ ...strong, symmetry }, [gets(2)], { symmetry: true })).toThrow("is about fair runs")
  })
})
