import { describe, expect, test } from "vitest"
import { exhaustive } from "./exhaustive/exhaustive.ts"
import { type Action, type ActionDefinition, action, type Model } from "./model.ts"
import { always, type Property } from "./property.ts"
import { assertModel } from "./random/assert-model.ts"
import { explore } from "./random/explore.ts"
import { PlainWalk } from "./random/walk/plain-walk.ts"
import { replay } from "./replay.ts"
import { applyStep } from "./walk.ts"

interface Box {
  readonly log: readonly number[]
}

interface State {
  readonly count: number
  readonly box: Box
}

interface Choice {
  readonly box: Box
}

/** A box that its author has frozen, but not its log. */
const frozenOutside = (): Box => Object.freeze({ log: [3, 2, 1] })

const definition: ActionDefinition<State, Choice> = {
  kind: "protocol",
  choices: [{ box: { log: [] } }],
  guard: ({ count }) => count < 2,
  effect: (draft) => {
    draft.count += 1
  },
}

const quiet = always<State>({ name: "quiet", says: "", broken: () => null })

function modelWith(changes: Partial<ActionDefinition<State, Choice>>, initial: Partial<State> = {}): Model<State> {
  const actions: readonly Action<State>[] = [action("Step", { ...definition, ...changes })]
  const state = { count: 0, box: { log: [2, 1] }, ...initial }
  return { name: "boxes", initial: state, components: { count: "one", box: "one" }, actions }
}

/** An easy bug: `sort` changes the array that it sorts. */
const sorted = ({ log }: Box) => (log as number[]).sort()
const sorting = always<State>({
  name: "sorting",
  says: "",
  broken: ({ count, box }) => (count > 0 && sorted(box).length > 9 ? {} : null),
})

/** Every way to run a model and its properties. */
const engines: Readonly<Record<string, (model: () => Model<State>, property: Property<State>) => void>> = {
  exhaustive: (model, property) => exhaustive(model(), [property]),
  explore: (model, property) => explore(model(), [property], { runs: 3 }),
  assertModel: (model, property) => assertModel(model(), [property], { numRuns: 3 }),
  "plain walk": (model, property) => {
    const walk = new PlainWalk(model(), [property])
    walk.begin()
    while (walk.many(0) > 0) walk.take(walk.one(0, 0))
  },
}

/** Where an object can come from that is frozen only outside. */
const sources: Readonly<Record<string, () => Model<State>>> = {
  "the initial state": () => modelWith({}, { box: frozenOutside() }),
  "the whole initial state": () => {
    const model = modelWith({})
    return { ...model, initial: Object.freeze({ ...model.initial }) }
  },
  "an effect": () =>
    modelWith({
      effect: (draft) => {
        draft.count += 1
        draft.box = frozenOutside() as { log: number[] }
      },
    }),
  "a choice": () =>
    modelWith({
      choices: [Object.freeze({ box: frozenOutside() })],
      effect: (draft, { box }) => {
        draft.count += 1
        draft.box = box as { log: number[] }
      },
    }),
}

describe.each(Object.keys(engines))("%s notices a change of a state", (engine) => {
  const run = engines[engine] as (typeof engines)[string]

  test.each(Object.entries(sources))("by a property, where an object comes from %s", (_source, model) => {
    expect(() => run(model, sorting)).toThrow("property sorting failed")
  })

  test.each(Object.entries(sources))("by a guard, where an object comes from %s", (_source, model) => {
    const sortingGuard = () => {
      const made = model()
      const guard = ({ count, box }: State) => count < 2 && (count === 0 || sorted(box).length > 0)
      return { ...made, actions: made.actions.map((one) => ({ ...one, guard: guard as never })) }
    }
    expect(() => run(sortingGuard, quiet)).toThrow("action Step: its guard failed")
  })
})

test("steps that are taken one by one notice it too", () => {
  const model = sources["the initial state"]?.() as Model<State>
  const step = { action: "Step", choice: { box: { log: [] } } }
  const [first] = replay(model, [step]).states
  expect(() => sorted(first?.box as Box)).toThrow("read only")
  const given: State = Object.freeze({ count: 0, box: frozenOutside() })
  expect(() => sorted(applyStep(model, given, step)?.box as Box)).toThrow("read only")
  expect(() => sorted(given.box)).toThrow("read only")
})

describe("a draft that is kept", () => {
  interface Nodes {
    readonly count: number
    readonly nodes: Readonly<Record<string, { readonly log: readonly number[] }>>
  }
  type Draft = Parameters<Action<Nodes>["effect"]>[0]

  /** Keeps a part of the first draft, and uses it later. */
  function keeping(part: (draft: Draft) => object, use: "guard" | "effect"): Model<Nodes> {
    let kept: object | undefined
    const read = () => Object.values(kept ?? {})
    const step = action<Nodes>("Step", {
      kind: "protocol",
      guard: ({ count }) => count < 3 && (use !== "guard" || read().length >= 0),
      effect: (draft) => {
        if (use === "effect") read()
        draft.count += 1
        kept ??= part(draft)
      },
    })
    return {
      name: "nodes",
      initial: { count: 0, nodes: { a: { log: [1] } } },
      components: { count: "one", nodes: "eachField" },
      actions: [step],
    }
  }

  const parts: Readonly<Record<string, (draft: Draft) => object>> = {
    "the state": (draft) => draft,
    "a record that splits": ({ nodes }) => nodes,
    "an entry of it": ({ nodes }) => nodes.a as object,
    "a component": ({ nodes }) => nodes.a?.log as object,
  }

  test.each(Object.entries(parts))("fails in a guard, where it is %s", (_name, part) => {
    expect(() => exhaustive(keeping(part, "guard"), [])).toThrow("a draft was kept and used later")
    expect(() => explore(keeping(part, "guard"), [], { runs: 2 })).toThrow("a draft was kept and used later")
  })

  test.each(Object.entries(parts).slice(1))("fails in another effect, where it is %s", (_name, part) => {
    expect(() => exhaustive(keeping(part, "effect"), [])).toThrow("a draft was kept and used later")
  })
})
