import { expect, test } from "vitest"
import { withInitialStates } from "./initial-states.ts"
import { action, type Model } from "./model.ts"
import { always, alwaysForEach, type Property, sometimes } from "./property.ts"
import { explore } from "./random/explore.ts"
import { demandSituations, SituationWatch } from "./situations.ts"
import { unless } from "./unless.ts"

type State = { count: number }

const increment = action<State>("Increment", {
  kind: "protocol",
  guard: ({ count }) => count < 150,
  effect(draft) {
    draft.count += 1
  },
})
const counter: Model<State> = { name: "counter", initial: { count: 0 }, actions: [increment] }

const needsCount = (wanted: number): Property<State> =>
  always<State>({
    name: "fine",
    says: "Holds",
    exercisedBy: sometimes<State>({
      name: "high",
      says: "a high count",
      isOnDemand: true,
      reached: (_, { count }) => count === wanted,
    }),
    broken: () => null,
  })

const forItemsAt = (wanted: number): Property<State> =>
  alwaysForEach<State, number>({
    name: "fine",
    says: "Holds",
    each: ({ count }) => (count === wanted ? [count] : []),
    broken: () => null,
  })

const countExercised = (properties: readonly Property<State>[]): number | undefined =>
  explore(counter, properties, { runs: 3, strategy: "uniform" }).properties[0]?.exercisedRuns

test("random runs count a situation on demand only where its property is named", () => {
  const counts = [[], ["other"], ["fine"]].map((named) => countExercised(demandSituations([needsCount(2)], named)))
  expect(counts).toEqual([undefined, undefined, 3])
})

test("an item exercises an alwaysForEach, also in the initial state, but not in an exempt one", () => {
  const exempt = unless(forItemsAt(2), ({ count }) => count === 2)
  expect([forItemsAt(0), forItemsAt(2), forItemsAt(-1), exempt].map((one) => countExercised([one]))).toEqual([
    3, 3, 0, 0,
  ])
})

test.each([
  [2, {}, []],
  [140, {}, []],
  [151, {}, ["fine"]],
  [4, { depth: 5 }, []],
  [5, { depth: 5 }, ["fine"]],
])("a search for the count %i with %j leaves %j unexercised", (wanted, options, unexercised) => {
  expect(new SituationWatch([needsCount(wanted)]).search(counter, options).listUnexercised()).toEqual(unexercised)
})

test("a search finds an item in an initial state that no step follows", () => {
  const model = withInitialStates([{ count: 200 }, { count: 300 }], { name: "counter", actions: [increment] })
  expect(new SituationWatch([forItemsAt(300)]).search(model, {}).listUnexercised()).toEqual([])
})
