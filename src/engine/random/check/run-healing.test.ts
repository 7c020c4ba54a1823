import { describe, expect, test } from "vitest"
import { action, afterHealing, always, explore, type Model, retrace, strategies, unless } from "../../index.ts"

describe("a property with an exemption", () => {
  type State = { isStuck: boolean; isLost: boolean }
  const step = (name: string, kind: "fault" | "protocol", guard: (state: State) => boolean, change: Partial<State>) =>
    action<State>(name, { kind, guard, effect: (draft) => void Object.assign(draft, change) })
  const modelOf = (...actions: Model<State>["actions"]): Model<State> => ({
    name: "disk",
    initial: { isStuck: false, isLost: false },
    actions,
  })
  const lose = step("Lose", "fault", ({ isLost }) => !isLost, { isLost: true })
  const moves = afterHealing<State>({ name: "moves", says: "Moves", broken: ({ isStuck }) => (isStuck ? {} : null) })
  const exempt = unless({ ...moves, isConditional: true }, ({ isLost }) => isLost)

  test.each(strategies)("counts no run of %s in which it is exempt", (strategy) => {
    const lostAtOnce = modelOf(step("Lose", "protocol", ({ isLost }) => !isLost, { isLost: true }))
    const safe = always<State>({ name: "safe", says: "Safe", broken: () => null })
    const properties = [exempt, { ...moves, name: "plain" }, unless(safe, ({ isLost }) => isLost)]
    const options = { strategy, runs: 40 }
    const healed = explore(lostAtOnce, properties.slice(0, 2), { ...options, healEvery: 1 })
    expect(healed.properties).toMatchObject([
      { verdict: "not-judged", runs: 0 },
      { verdict: "passed", runs: 40 },
    ])
    const unhealed = explore(lostAtOnce, properties.slice(2), options)
    expect(unhealed.properties[0]?.runs).toBe(40 - unhealed.steps)
    expect(explore(lostAtOnce, [exempt], { ...options, healEvery: 1 }).verdict).toBe("unreached")
  })

  test("has the same count in shards", () => {
    const options = { runs: 60, healEvery: 1, depth: 2 }
    const whole = explore(modelOf(lose), [exempt], options)
    const tallies = [1, 2].flatMap(
      (index) => explore(modelOf(lose), [exempt], { ...options, shard: { index, count: 2 } }).tally ?? [],
    )
    expect(whole.properties[0]?.runs).toBe(60 - whole.steps)
    expect(explore(modelOf(lose), [exempt], { ...options, tallies }).properties).toEqual(whole.properties)
  })

  test("is checked before the fault that exempts it", () => {
    const stall = step("Stall", "fault", ({ isStuck }) => !isStuck, { isStuck: true })
    const model = modelOf(
      stall,
      step("Lose", "fault", ({ isStuck, isLost }) => isStuck && !isLost, { isLost: true }),
    )
    // Nearly every run of this depth takes both steps.
    const { runs, violation } = explore(model, [exempt], {
      strategy: "uniform",
      healEvery: 1,
      depth: 10_000,
      runs: 1,
      extraRuns: 0,
    })
    expect([runs, violation?.steps.map(({ action }) => action)]).toEqual([1, ["Stall"]])
  })
})

describe("a stall that the fixed order of healing hides", () => {
  type State = { sent: boolean; delivered: string[] }
  const deliver = (name: string) =>
    action<State>(name, {
      kind: "healing",
      guard: ({ sent, delivered }) => sent && !delivered.includes(name),
      effect: (draft) => void draft.delivered.push(name),
    })
  const send = action<State>("Send", {
    kind: "workload",
    guard: ({ sent }) => !sent,
    effect: (draft) => void Object.assign(draft, { sent: true }),
  })
  const model: Model<State> = {
    name: "two-repairs",
    initial: { sent: false, delivered: [] },
    actions: [send, deliver("First"), deliver("Second")],
  }
  const ordered = afterHealing<State>({
    name: "ordered",
    says: "The first repair comes first",
    broken: ({ delivered }) => (delivered[0] === "Second" ? {} : null),
  })

  // A run of this depth ends after its request, so only healing can choose the order.
  test.each(["events", "races"] as const)("is found by %s, with steps that stall in the fixed order", (strategy) => {
    const { violation } = explore(model, [ordered], { strategy, depth: 2, runs: 100 })
    expect(violation?.steps.map(({ action }) => action)).toEqual(["Send", "Second"])
    expect(violation && retrace(model, [ordered], { property: "ordered", steps: violation.steps })).toBeDefined()
  })
})
