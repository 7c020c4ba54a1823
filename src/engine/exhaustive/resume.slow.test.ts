import { afterAll, describe, expect, test } from "vitest"
import { startHelpers } from "../../../test/helpers/generated/helpers.ts"
import { from, type Source } from "../../../test/helpers/generated/source.ts"
import { type MemoryCheckpoint, newMemoryCheckpoint } from "../../../test/helpers/memory-checkpoint.ts"
import { everyoneServed, ring } from "../../../test/helpers/toys/ring.ts"
import { action } from "../model.ts"
import type { ExhaustiveReport } from "../report.ts"
import { exhaustive } from "./exhaustive.ts"
import type { ExhaustiveOptions } from "./options.ts"

const helpers = startHelpers(1)
afterAll(() => helpers.end())

/** A report without the figures that measure the work of this process. */
function search(source: Source, threads: number, options: ExhaustiveOptions = {}): object {
  const report: ExhaustiveReport = from(source, (model, properties) =>
    exhaustive(model, properties, { ...options, ...helpers.crew(threads, source, options) }),
  )
  const { workers: _workers, bytesPerState: _bytes, learned: _learned, ...result } = report
  return result
}

const kept: Source = { of: "two-phase", managers: 5, vote: "kept" }
const broken: Source = { of: "two-phase", managers: 4, vote: "broken" }
/** Has levels of more states than a thread expands before it can pause. */
const wide: Source = { of: "two-phase", managers: 6, vote: "kept" }
const ringOf = (fault: "none" | "hasty" | "forgetful" | "restless", size = 3): Source => ({ of: "ring", size, fault })

const resumed = (source: Source, threads: number, place: MemoryCheckpoint, options: ExhaustiveOptions = {}) =>
  search(source, threads, { ...options, checkpoint: place.checkpoint() })

/** Saves only where a search saves itself at its end. */
const endPlace = (): MemoryCheckpoint => {
  const place = newMemoryCheckpoint()
  return { ...place, checkpoint: () => ({ ...place.checkpoint(), isDue: () => false }) }
}

const after = (rounds: number): (() => boolean) => {
  let calls = 0
  return () => calls++ >= rounds
}

const limits: Readonly<Record<string, () => ExhaustiveOptions>> = {
  "on states": () => ({ maxStates: 5_000 }),
  "on depth": () => ({ depth: 7 }),
  "on time": () => ({ shouldStop: after(8) }),
  "on memory": () => {
    const isFull = after(9)
    return { memoryLeft: () => (isFull() ? 0 : 2 ** 40) }
  },
}

describe.each([2, 1])("with %i threads, a search that ends by a limit", (threads) => {
  const whole = search(kept, 1)

  test.each(Object.entries(limits))("%s saves itself, and gives the whole report when it continues", (_name, limit) => {
    const place = endPlace()
    expect(resumed(kept, threads, place, limit())).toMatchObject({ bounds: [expect.anything()] })
    expect(place.saves()).toBe(1)
    expect(resumed(kept, threads, place)).toEqual(whole)
  })

  test.each<[string, ExhaustiveOptions, ExhaustiveOptions]>([
    ["on states", { maxStates: 5_000 }, { maxStates: 6_000 }],
    ["on depth", { depth: 7 }, { depth: 9 }],
  ])("%s gives the same report with the same limit, and the right one with a higher limit", (_name, limit, higher) => {
    const place = endPlace()
    const cut = resumed(kept, threads, place, limit)
    expect(resumed(kept, threads, place, limit)).toEqual(cut)
    expect(resumed(kept, threads, place, higher)).toEqual(search(kept, 1, higher))
  })

  test("keeps its states under a lower limit, and says that it is reached", () => {
    const place = endPlace()
    const { states } = resumed(kept, threads, place, { maxStates: 5_000 }) as ExhaustiveReport
    const lower = resumed(kept, threads, place, { maxStates: 1_000 }) as ExhaustiveReport
    expect(lower).toMatchObject({ verdict: "undecided", bounds: [{ bound: "states", limit: 1_000 }] })
    expect(lower.states.distinct).toBeGreaterThan(states.distinct / 2)
    const { depth, bounds } = resumed(kept, threads, place, { depth: 2 }) as ExhaustiveReport
    expect(bounds).toEqual([{ bound: "depth", limit: depth }])
  })
})

test("a search with symmetry continues", () => {
  const place = endPlace()
  const symmetry = true
  expect(resumed(kept, 2, place, { symmetry, maxStates: 200 })).toMatchObject({ bounds: [{ bound: "states" }] })
  expect(resumed(kept, 1, place, { symmetry })).toEqual(search(kept, 2, { symmetry }))
})

test.each<[string, number, (share: number) => ExhaustiveOptions]>([
  ["on states", 2, () => ({ maxStates: 40_000 })],
  ["on time with one thread", 1, () => ({ shouldStop: after(300) })],
  ["on time with two threads", 2, (share) => ({ shouldStop: after(300 * share) })],
])("a search that ends within a level (%s) continues from there", (_name, threads, limit) => {
  // Only the first thread asks whether to stop, and its share of the work depends on the machine.
  const isInTheMiddle = (share: number): boolean => {
    const place = endPlace()
    const { states } = resumed(wide, threads, place, limit(share)) as ExhaustiveReport
    expect(resumed(wide, 3 - threads, place)).toEqual(wholeWide)
    return states.distinct > 20_000 && states.distinct < 50_000
  }
  expect([0.5, 0.3, 0.7, 0.5, 0.2, 0.4, 0.6, 0.9, 0.5, 0.1].some(isInTheMiddle)).toBe(true)
})
const wholeWide = search(wide, 1)

describe.each([2, 1])("with %i threads, the same search again gives the same report", (threads) => {
  test.each<[string, Source, ExhaustiveOptions]>([
    ["a state that breaks a property", broken, {}],
    ["fair runs that break a property", ringOf("forgetful"), {}],
    ["everything that can be broken", ringOf("hasty"), { all: true }],
    ["fair runs that were judged to a limit", ringOf("none"), { maxStates: 200 }],
  ])("%s", (_name, source, options) => {
    const place = endPlace()
    const first = resumed(source, threads, place, options)
    expect(first).toEqual(search(source, 1, options))
    expect(resumed(source, threads, place, options)).toEqual(first)
    expect(place.saves()).toBe(1)
  })
})

test("a resumed search finds the shortest way to a fair run that violates a property", () => {
  const place = endPlace()
  const again = () => exhaustive(ring(3, "hasty"), [everyoneServed], { checkpoint: place.checkpoint() }).violation
  expect(again()).toMatchObject({ length: 2, shortest: true })
  expect(again()).toMatchObject({ length: 2, shortest: true })
})

test("a search continues after a step has looked for a component that nothing has", () => {
  interface Shelf {
    readonly books: Readonly<Record<string, number>>
  }
  const add = action<Shelf, null>("Add", {
    kind: "protocol",
    choices: [null],
    guard: ({ books }) => Object.keys(books).length < 8,
    effect: (draft) => {
      Object.assign(draft.books, { [`book ${Object.keys(draft.books).length}`]: 1 })
    },
  })
  const read = action<Shelf, null>("Read", {
    kind: "protocol",
    choices: [null],
    guard: ({ books }) => books["book 7"] === 1 && books.lost === 1,
    effect: () => {},
  })
  const shelf = { name: "shelf", initial: { books: {} }, components: { books: "each" }, actions: [add, read] } as const
  const place = endPlace()
  exhaustive<Shelf>(shelf, [], { checkpoint: place.checkpoint() })
  const { verdict, states } = exhaustive<Shelf>(shelf, [], { checkpoint: place.checkpoint() })
  expect([verdict, states.distinct]).toEqual(["holds", 9])
})

test("several threads continue in the order of actions in which the search was saved", () => {
  const place = endPlace()
  const reversed = (options: ExhaustiveOptions) =>
    from(broken, (model, properties) =>
      exhaustive({ ...model, actions: model.actions.toReversed() }, properties, options),
    )
  const { states, violations, coverage } = reversed({})
  reversed({ depth: 3, checkpoint: place.checkpoint() })
  expect(resumed(broken, 2, place)).toMatchObject({ states, violations, coverage })
})
