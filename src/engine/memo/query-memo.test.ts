import { expect, test } from "vitest"
import { always } from "../property.ts"
import type { StatePlace } from "./place.ts"
import type { MemoFact } from "./query-memo.ts"
import { newRowModel } from "./row-model.ts"

/** The judge of a thread, for a property that reads only the first of two components. */
function newJudge() {
  const model = { name: "two", initial: { a: 0, b: 0 }, components: { a: "one", b: "one" }, actions: [] } as const
  const zero = always<{ a: number; b: number }>({ name: "zero", says: "", broken: ({ a }) => (a === 0 ? null : { a }) })
  const { catalogue, stateChecker } = newRowModel<{ a: number; b: number }>(model, [zero])
  for (const slot of [0, 1]) catalogue.numberOf(slot, 1)
  stateChecker.connect({ publish: () => {}, receive: () => {} })
  return stateChecker
}

const readsBoth = { query: 0, read: [0, 1], numbers: [1, 0], listed: [], words: [1] }

test.each(["before", "after"])("another thread may read more for the same answer, %s this one", (when) => {
  const judge = newJudge()
  if (when === "after") judge.lookUp(Int32Array.of(1, 1))
  judge.learn(readsBoth)
  expect([judge.lookUp(Int32Array.of(1, 1)), judge.lookUp(Int32Array.of(0, 1))]).toEqual([1, 0])
  judge.learn(readsBoth)
  expect(judge.lookUp(Int32Array.of(1, 0))).toBe(1)
})

interface Lamps {
  readonly isChecked: boolean
  readonly lamps: Readonly<Record<string, boolean>>
}

/** The judge of a property that lists all lamps once they are checked. The first two slots hold `isChecked` and the lamp `a`. */
function newLampJudge() {
  const initial = { isChecked: false, lamps: { a: false } }
  const model = { name: "lamps", initial, components: { isChecked: "one", lamps: "each" }, actions: [] } as const
  const allOff = always<Lamps>({
    name: "all-off",
    says: "",
    broken: ({ isChecked, lamps }) => (isChecked && Object.values(lamps).includes(true) ? {} : null),
  })
  const { catalogue, stateChecker: judge } = newRowModel<Lamps>(model, [allOff])
  const facts: MemoFact[] = []
  judge.connect({ publish: (fact) => facts.push(fact), receive: () => {} })
  catalogue.numberOf(0, true)
  return {
    judge,
    facts,
    allowOn: (name: string) =>
      catalogue.numberOf(catalogue.child(catalogue.top.get("lamps") as StatePlace, name).slot, true),
    /** Whether the property is violated, and whether its code had to run. */
    lookUp(...row: number[]) {
      const before = judge.counts.evaluations
      return { isBroken: judge.lookUp(Int32Array.from(row)) === 1, hasRun: judge.counts.evaluations > before }
    },
  }
}

test("when a component gets its second value, earlier answers still count for the first one only", () => {
  const { lookUp, allowOn } = newLampJudge()
  expect(lookUp(1, 0)).toEqual({ isBroken: false, hasRun: true })
  allowOn("a")
  expect(lookUp(1, 1)).toEqual({ isBroken: true, hasRun: true })
  expect(lookUp(1, 0)).toEqual({ isBroken: false, hasRun: false })
})

test("when a record gets a new part, only the answers that listed its names are lost", () => {
  const { lookUp, allowOn } = newLampJudge()
  for (const isChecked of [0, 1]) lookUp(isChecked, 0)
  allowOn("b")
  expect(lookUp(1, 0, 1)).toEqual({ isBroken: true, hasRun: true })
  expect(lookUp(0, 0, 1)).toEqual({ isBroken: false, hasRun: false })
})

test("an answer that listed names serves another thread, unless the record has more parts there", () => {
  const first = newLampJudge()
  const same = newLampJudge()
  const ahead = newLampJudge()
  first.lookUp(1, 0)
  ahead.allowOn("b")
  for (const { judge } of [same, ahead]) for (const fact of first.facts) judge.learn(fact)
  expect(same.lookUp(1, 0)).toEqual({ isBroken: false, hasRun: false })
  expect(ahead.lookUp(1, 0, 1)).toEqual({ isBroken: true, hasRun: true })
  same.allowOn("b")
  expect(same.lookUp(1, 0, 1)).toEqual({ isBroken: true, hasRun: true })
})

test("a thread that connects late publishes what it has found alone", () => {
  const first = newLampJudge()
  const second = newLampJudge()
  first.lookUp(1, 0)
  first.judge.connect({ publish: second.judge.learn, receive: () => {} })
  expect(second.lookUp(1, 0)).toEqual({ isBroken: false, hasRun: false })
})

test("answers that were forgotten do not come back, and their nodes do not count", () => {
  const { judge, lookUp, allowOn } = newLampJudge()
  lookUp(0, 0)
  judge.forget(0)
  expect(judge.counts.nodes).toBe(0)
  lookUp(1, 0)
  allowOn("a")
  expect(lookUp(0, 0).hasRun).toBe(true)
})

test("facts that conflict only when a tree is built again are dropped too", () => {
  const { judge, lookUp, allowOn } = newLampJudge()
  const fact = { query: 0, listed: [], words: [0] }
  const short = { ...fact, read: [0], numbers: [0] }
  const long = { ...fact, read: [0, 1], numbers: [0, 0] }
  for (const one of [short, long, short, long]) judge.learn(one)
  allowOn("a")
  expect(lookUp(0, 1)).toEqual({ isBroken: false, hasRun: true })
})
