import { action, type Model } from "../../../src/engine/model.ts"
import { noDeadlockIn, type Property } from "../../../src/engine/property.ts"
import { budgetsFall, everyoneServed, oneToken, type RingFault, ring, tokenMadeAgain } from "../toys/ring.ts"
import { consistent, someoneCommits, twoPhase } from "../toys/two-phase.ts"
import { buildSymmetricModel, buildSymmetricProperties, type SymmetricModel } from "./alike.ts"
import { type DescribedModel, modelOf, propertiesOf } from "./described.ts"

/** How to build a model, as plain data, so that every thread can build the same one. */
export type Source =
  | { readonly of: "described"; readonly described: DescribedModel }
  | { readonly of: "alike"; readonly alike: SymmetricModel }
  | { readonly of: "two-phase"; readonly managers: number; readonly vote: "kept" | "broken" }
  | { readonly of: "ring"; readonly size: number; readonly fault: RingFault }
  | { readonly of: "key-order" }
  | { readonly of: "lamps"; readonly count: number }
  | { readonly of: "counters"; readonly upTo: number; readonly failsAt: number }

/** A function that takes a model and its properties, whatever the type of the state. */
export type Use<T> = <S extends object>(model: Model<S>, properties: readonly Property<S>[]) => T

/** Builds a model and passes it to a function. */
export function from<T>(source: Source, use: Use<T>): T {
  switch (source.of) {
    case "described":
      return use(modelOf(source.described), propertiesOf(source.described))
    case "alike":
      return use(buildSymmetricModel(source.alike), buildSymmetricProperties(source.alike))
    case "two-phase":
      return use(twoPhase(source.managers, source.vote), [consistent, someoneCommits])
    case "ring": {
      const model = ring(source.size, source.fault)
      return use(model, [oneToken, budgetsFall, tokenMadeAgain, everyoneServed, noDeadlockIn(model)])
    }
    case "key-order":
      return use(keyOrder, [])
    case "lamps":
      return use(lamps(source.count), [])
    case "counters":
      return use(counters(source), [])
  }
}

interface Counters {
  readonly left: number
  readonly right: number
}

/** Two counters that count up to a limit. The guard fails where their sum reaches `failsAt`. */
function counters({ upTo, failsAt }: { readonly upTo: number; readonly failsAt: number }): Model<Counters> {
  const count = action<Counters, keyof Counters>("Count", {
    kind: "protocol",
    choices: ["left", "right"],
    guard: (state, side) => {
      if (failsAt <= 2 * upTo && state.left + state.right >= failsAt) throw new Error("that is too much")
      return state[side] < upTo
    },
    effect: (draft, side) => {
      draft[side] += 1
    },
  })
  return {
    name: "counters",
    initial: { left: 0, right: 0 },
    components: { left: "one", right: "one" },
    actions: [count],
  }
}

interface Point {
  readonly at: { readonly y: number; readonly x: number }
}

/** A point on a grid of 60 by 60. It moves only while the keys of its record have the order in which they were written. */
const keyOrder: Model<Point> = {
  name: "key-order",
  initial: { at: { y: 0, x: 0 } },
  components: { at: "one" },
  actions: [
    action<Point, "x" | "y">("Move", {
      kind: "protocol",
      choices: ["x", "y"],
      guard: ({ at }, axis) => Object.keys(at).join() === "y,x" && at[axis] < 59,
      effect: ({ at }, axis) => {
        at[axis] += 1
      },
    }),
  ],
}

interface Lamps {
  readonly isOn: Readonly<Record<number, boolean>>
  readonly moves: number
}

/** Each of two steps turns on a lamp, which may be on already. A lamp takes one bit, so `count` sets the length of a row. */
function lamps(count: number): Model<Lamps> {
  const all = Array.from({ length: count }, (_, lamp) => lamp)
  const turnOn = action<Lamps, number>("TurnOn", {
    kind: "protocol",
    choices: all,
    guard: ({ moves }) => moves < 2,
    effect: (draft, lamp) => {
      draft.isOn[lamp] = true
      draft.moves += 1
    },
  })
  return {
    name: "lamps",
    initial: { isOn: Object.fromEntries(all.map((lamp) => [lamp, false])), moves: 0 },
    components: { isOn: "each", moves: "one" },
    actions: [turnOn],
  }
}
