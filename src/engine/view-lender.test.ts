import { expect, test } from "vitest"
import { remembered } from "../../test/helpers/generated/ordinary/sketch.ts"
import { action, always, alwaysNext, exhaustive, explore, type Model } from "./index.ts"
import { PlainWalk } from "./random/walk/plain-walk.ts"

type Terms = Record<string, number>
type State = { terms: Terms; total: number }

const sum = (terms: Terms): number => Object.values(terms).reduce((all, term) => all + term)

const modelWith = (count: (draft: State) => number = ({ terms }) => sum(terms)): Model<State> => ({
  name: "terms",
  initial: { terms: { a: 0, b: 0, c: 0 }, total: 0 },
  actions: [
    action<State, string>("TimeOut", {
      kind: "protocol",
      choices: ["a", "b", "c"],
      guard: ({ terms }, name) => (terms[name] as number) < 3,
      effect(draft, name) {
        draft.total = count(draft) + 1
        draft.terms[name] = (draft.terms[name] as number) + 1
      },
    }),
  ],
})

const named = { name: "small", says: "The terms add up to less than 9" }
const small = (total: (state: State) => number) =>
  always<State>({ ...named, broken: (state) => (total(state) < 9 ? null : {}) })
const byPart = () => {
  const total = remembered(sum)
  return small(({ terms }) => total(terms))
}
const byState = () => remembered(({ terms }: State) => sum(terms))

test.each([
  ["a part of the state", () => [modelWith(), byPart()] as const],
  ["the state", () => [modelWith(), small(byState())] as const],
  ["a draft", () => [modelWith(byState()), small(({ total }) => total)] as const],
  [
    "the state after a step",
    (total = byState()) =>
      [modelWith(), alwaysNext<State>({ ...named, broken: (_, after) => (total(after) < 9 ? null : {}) })] as const,
  ],
  [
    "a clone",
    (total = remembered((state: State) => sum(structuredClone(state).terms))) => [modelWith(), small(total)] as const,
  ],
])("a WeakMap by %s hides no violation", (_, build) => {
  const [model, property] = build()
  expect(exhaustive(model, [property]).violation?.length).toBe(9)
  expect(explore(model, [property], { runs: 50 }).violation?.length).toBe(9)
})

test("nor in a walk over plain states", () => {
  const walk = new PlainWalk(modelWith(), [byPart()])
  walk.begin()
  while (walk.many(0) > 0) walk.take(walk.one(0, 0))
  expect(walk.isBroken).toBe(true)
})

test("a part that is read in a later call is an error that names it", () => {
  let first: Terms | undefined
  const keeps = small(({ terms }) => {
    first ??= terms
    return sum(first) + sum(terms)
  })
  expect(() => exhaustive(modelWith(), [keeps])).toThrow("terms was kept and read later")
})

test("with components, such a cache is an error that names the place", () => {
  const model: Model<State> = { ...modelWith(), components: { terms: "each" } }
  const check = (limit: (terms: Terms) => number) => {
    const total = remembered(sum)
    return () => exhaustive(model, [small(({ terms }) => limit(terms) + total(terms))], { sample: true })
  }
  expect(check(() => -1)).toThrow("cannot remember a result by the identity of the state or terms")
  expect(check((terms) => -1 - sum(terms))).toThrow("property small remembers a result by the identity of terms")
})
