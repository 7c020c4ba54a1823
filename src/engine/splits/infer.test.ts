import { readFileSync } from "node:fs"
import type { Draft } from "immer"
import { expect, test } from "vitest"
import { loaderOf, newMemoryCheckpoint } from "../../../test/helpers/memory-checkpoint.ts"
import { mailboxes } from "../../../test/helpers/toys/mailboxes.ts"
import { packageRoot } from "../../support/package-root.ts"
import { set } from "../collections.ts"
import { exhaustive } from "../exhaustive/exhaustive.ts"
import { newRowModel } from "../memo/row-model.ts"
import { action, type Model } from "../model.ts"
import { always, alwaysNext } from "../property.ts"

const none = { term: -1 }
const initial = { pair: [{ n: 0 }, { n: 0 }], queue: [] as number[], vote: none, seen: {} as Record<string, number> }
type State = typeof initial
type Effect = (draft: Draft<State>, at: number) => unknown

const modelOf = (effect: Effect, choices: (state: State) => readonly unknown[] = () => [0, 1]): Model<State> => ({
  name: "toy",
  initial,
  actions: [action<State, never>("Step", { kind: "protocol", choices: choices as never, guard: () => true, effect })],
})
const splitPlaces = (model: Model<State>): string =>
  newRowModel(model, [])
    .catalogue.places.flatMap(({ name, split }) => (split === 0 ? [] : name))
    .join(" ")
const flip: Effect = ({ pair }, at) => Object.assign(pair[at] ?? {}, { n: 1 - (pair[at]?.n ?? 0) })

test.each<[string, Model<State>, string]>([
  ["records in an array that an effect changes", modelOf(flip), "pair pair.0 pair.1"],
  [
    "an array that a returned state copies in part",
    modelOf((s, at) => ({ ...s, pair: s.pair.with(at, { n: 1 }) })),
    "pair",
  ],
  ["a dictionary with few keys", modelOf(({ seen }, at) => Object.assign(seen, { ["ab"[at] ?? ""]: 1 })), "seen"],
  ["no queue", modelOf(({ queue }, at) => queue.push(at)), ""],
  ["no record that is only replaced", modelOf((draft, term) => Object.assign(draft, { vote: { term } })), ""],
  [
    "no choice",
    modelOf(
      (draft) => flip(draft, 0),
      ({ pair }) => pair,
    ),
    "pair",
  ],
])("the engine splits %s", (_name, model, places) => {
  expect(splitPlaces(model)).toBe(places)
})

test("a split model runs its code much less often, and has the same states", () => {
  const [split, whole] = [mailboxes(4, 2), { ...mailboxes(4, 2), components: {} }].map((one) => exhaustive(one, []))
  expect(split?.states).toEqual(whole?.states)
  expect(split?.learned.asked).toBeLessThan((whole?.learned.asked ?? 0) / 50)
})

test("a step property can test with === whether a place that splits is unchanged", () => {
  const keeps = (name: string, partOf: (state: State) => unknown) =>
    alwaysNext<State>({ name, says: "", broken: (before, after) => (partOf(before) === partOf(after) ? {} : null) })
  const properties = [keeps("pair", ({ pair }) => pair), keeps("first", ({ pair }) => pair[0])]
  const { violations } = exhaustive(modelOf(flip), properties, { all: true })
  expect(violations).toMatchObject([{ property: "first", steps: [{ choice: 1 }] }])
})

test("a saved search keeps its splits, also one of 0.4.0 that has none", () => {
  const model = mailboxes(3, 2)
  const place = newMemoryCheckpoint()
  exhaustive(model, [], { depth: 4, checkpoint: place.checkpoint() })
  for (const bytes of [place.bytes(), readFileSync(`${packageRoot}/test/released/f1ddde7a/own-model.search`)]) {
    const checkpoint = { isDue: () => false, save() {}, load: loaderOf(bytes) }
    expect(exhaustive(model, [], { checkpoint }).states).toEqual(exhaustive(model, []).states)
  }
})

/** Every action reads the whole set, so every look-up misses the memo. */
function subsets(guard: (items: readonly number[]) => boolean = () => true): Model<{ items: number[] }> {
  const add = action<{ items: number[] }, number>("Add", {
    kind: "protocol",
    choices: ({ items }) => [items.length, (items.at(-1) ?? 0) + 1, (items.at(-1) ?? 0) + 2].filter((one) => one < 20),
    guard: ({ items }) => guard(items),
    effect: ({ items }, item) => set.add(items, item),
  })
  return { name: "subsets", initial: { items: [] }, actions: [add] }
}

test("without the memo, a search finds the same in less memory", () => {
  const long = always<{ items: number[] }>({
    name: "short",
    says: "",
    broken: ({ items }) => (items.length > 12 ? {} : null),
  })
  const [direct, memoized] = [subsets(), { ...subsets(), components: {} }].map((model) => exhaustive(model, [long]))
  expect(direct?.states.distinct).toBeGreaterThan(10_000)
  expect([direct?.states, direct?.violation]).toEqual([memoized?.states, memoized?.violation])
  expect(direct?.bytesPerState).toBeLessThan((memoized?.bytesPerState ?? 0) / 2)
})

test("without the memo, a guard still may not change an array", () => {
  const model = subsets((items) => items.length < 13 || (items as number[]).reverse().length < 0)
  expect(() => exhaustive(model, [])).toThrow("action Add changes items outside an effect")
})
