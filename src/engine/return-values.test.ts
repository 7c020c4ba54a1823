import { describe, expect, test } from "vitest"
import { exhaustive } from "./exhaustive/exhaustive.ts"
import { type ActionDefinition, action, type Model } from "./model.ts"
import { always, alwaysNext, noDeadlockIn, type Property, sometimes } from "./property.ts"
import { explore } from "./random/explore.ts"
import { PlainWalk } from "./random/walk/plain-walk.ts"
import { applyStep } from "./walk.ts"

interface State {
  readonly count: number
  readonly nodes: Readonly<Record<string, { readonly log: readonly number[] }>>
}

const initial: State = { count: 0, nodes: { a: { log: [] }, b: { log: [] } } }

function modelWith(given: Partial<ActionDefinition<State, string>>): Model<State> {
  const step = action<State, string>("Step", {
    kind: "protocol",
    choices: ["a", "b"],
    guard: ({ count }) => count < 3,
    effect: (draft) => {
      draft.count += 1
    },
    ...given,
  })
  return { name: "steps", initial, components: { count: "one", nodes: "eachField" }, actions: [step] }
}

/** Every way in which the engine runs a model's code. */
const engines: Readonly<
  Record<string, <S extends object>(model: Model<S>, properties: readonly Property<S>[]) => unknown>
> = {
  "random runs": (model, properties) => explore(model, properties, { runs: 5 }),
  "random runs over plain states": (model, properties) => {
    const walk = new PlainWalk(model, properties)
    walk.begin()
    for (const step of [...walk.all(() => true)].slice(0, 1)) walk.take(step)
  },
  "an exhaustive search": (model, properties) => exhaustive(model, properties),
  "an exhaustive search that verifies": (model, properties) => exhaustive(model, properties, { verify: true }),
}

const badModel = (message: string) =>
  expect.objectContaining({ code: "BAD_MODEL", message: expect.stringContaining(message) })

describe("an effect", () => {
  const append: ActionDefinition<State, string>["effect"] = ({ count, nodes }, name) => ({
    count: count + 1,
    nodes: { ...nodes, [name]: { log: [...(nodes[name]?.log ?? []), count] } },
  })

  test("may return the next state instead of changing the draft", () => {
    const model = modelWith({ effect: append })
    const after = applyStep(model, initial, { action: "Step", choice: "b" })
    expect(after).toEqual({ count: 1, nodes: { a: { log: [] }, b: { log: [0] } } })
    expect(Object.isFrozen(after?.nodes.b?.log)).toBe(true)
    expect(exhaustive(model, [], { verify: true }).states.distinct).toBe(15)
    expect(explore(model, [], { runs: 300 }).states.distinct).toBe(15)
  })

  test("may return to a state that it keeps, and does nothing where it returns the draft", () => {
    const reset = modelWith({ effect: (draft) => (draft.count === 2 ? initial : { ...draft, count: draft.count + 1 }) })
    expect(exhaustive(reset, [], { verify: true })).toMatchObject({ verdict: "holds", states: { distinct: 3 } })
    const same = modelWith({ effect: (draft) => draft })
    expect(exhaustive(same, [], { verify: true }).states.distinct).toBe(1)
  })

  test("may be an arrow function that returns what an assignment, push or Object.assign returns", () => {
    const pushed = modelWith({
      effect: ({ nodes }, name) => nodes[name]?.log.push(1),
      guard: ({ nodes }, name) => nodes[name]?.log.length === 0,
    })
    expect(exhaustive(pushed, [], { verify: true }).states.distinct).toBe(4)
    const assigned = modelWith({ effect: ({ nodes }, name) => (nodes[name] = { log: [1] }) })
    expect(exhaustive(assigned, [], { verify: true }).states.distinct).toBe(4)
    const merged = modelWith({ effect: ({ nodes }, name) => Object.assign(nodes[name] ?? {}, { log: [1] }) })
    expect(exhaustive(merged, [], { verify: true }).states.distinct).toBe(4)
  })

  test("may assign a value that has the keys of the state", () => {
    interface Nested {
      readonly value: unknown
    }
    const wrap = action<Nested>("Wrap", {
      kind: "protocol",
      guard: ({ value }) => value === 0,
      effect: (draft) => (draft.value = { value: 1 }),
    })
    const model: Model<Nested> = {
      name: "nested",
      initial: { value: 0 },
      components: { value: "one" },
      actions: [wrap],
    }
    expect(applyStep(model, model.initial, { action: "Wrap", choice: {} })).toEqual({ value: { value: 1 } })
    expect(exhaustive(model, [], { verify: true }).states.distinct).toBe(2)
  })

  test.each(Object.entries(engines))("that returns part of a state, or too much, is refused by %s", (_name, run) => {
    const part = modelWith({ effect: ({ count }) => ({ count: count + 1 }) })
    expect(() => run(part, [])).toThrow(
      badModel('action Step: its effect failed at "a": it returned a state without nodes'),
    )
    const more = modelWith({ effect: (draft) => ({ ...draft, cuont: 1 }) })
    expect(() => run(more, [])).toThrow(badModel("it returned a state with cuont"))
  })

  test.each(Object.entries(engines))("that is async is refused by %s", (_name, run) => {
    const model = modelWith({
      effect: async (draft) => {
        await Promise.resolve()
        draft.count += 1
      },
    })
    expect(() => run(model, [])).toThrow(badModel('action Step: its effect failed at "a": it returned a promise'))
  })
})

describe("a guard", () => {
  test.each(Object.entries(engines))("that returns neither true nor false is refused by %s", (_name, run) => {
    const forgotten = modelWith({ guard: (() => {}) as never })
    expect(() => run(forgotten, [])).toThrow(badModel('action Step: its guard failed at "a": guard returned undefined'))
    const waiting = modelWith({ guard: (async () => false) as never })
    expect(() => run(waiting, [])).toThrow(badModel("guard returned a promise"))
  })
})

test.each(Object.entries(engines))("choices that are no list are refused by %s", (_name, run) => {
  const model = modelWith({ choices: (({ nodes }: State) => nodes) as never })
  expect(() => run(model, [])).toThrow(badModel("action Step: its choices failed: choices returned an object"))
  expect(() => run(model, [])).toThrow(badModel("returned an object; it must return an array"))
})

describe("a property", () => {
  const common = { name: "counted", says: "It counts" }
  const answers = [false, true, undefined, 0, "broken", ["a"], new Map(), Promise.resolve(null)]

  test.each(Object.entries(engines))(
    "whose broken returns neither null nor an object is refused by %s",
    (_name, run) => {
      for (const answer of answers) {
        const broken = (() => answer) as never
        expect(() => run(modelWith({}), [always<State>({ ...common, broken })])).toThrow(
          badModel("property counted failed: broken returned"),
        )
        expect(() => run(modelWith({}), [alwaysNext<State>({ ...common, broken })])).toThrow(
          badModel("property counted failed: broken returned"),
        )
      }
    },
  )

  test.each(Object.entries(engines))("whose reached returns neither true nor false is refused by %s", (_name, run) => {
    for (const answer of [undefined, null, {}, 1]) {
      const goal = sometimes<State>({ ...common, reached: (() => answer) as never })
      expect(() => run(modelWith({}), [goal])).toThrow(badModel("property counted failed: reached returned"))
    }
  })

  test("about deadlocks has an isEnd that returns true or false", () => {
    const model = modelWith({ guard: () => false })
    for (const run of [engines["random runs"], engines["an exhaustive search"]])
      expect(() => run?.(model, [noDeadlockIn<State>({ isEnd: (() => {}) as never })])).toThrow(
        badModel("isEnd returned undefined"),
      )
  })
})
