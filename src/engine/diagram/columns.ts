// Measures, in a sample of rows, how much one group of components says about another. `order.ts` chooses the levels by that.

import { groupBy } from "../../support/collections.ts"

/** Components, by their slots in a row. */
export type Group = readonly number[]

/** Neighbours share a level while the sample has at most so many combinations of their values. */
const combinationsMax = 100

/** A group with the number of its combination in each row of the sample. */
interface Column {
  readonly slots: Group
  readonly numbers: readonly number[]
  readonly size: number
  readonly entropy: number
}

function toColumn(slots: Group, keys: readonly unknown[]): Column {
  const same = [...groupBy(keys.keys(), (at) => keys[at]).values()]
  const numbers = keys.map(() => 0)
  for (const [number, rows] of same.entries()) for (const at of rows) numbers[at] = number
  const entropy = same.reduce((sum, { length }) => sum - (length / keys.length) * Math.log2(length / keys.length), 0)
  return { slots, numbers, size: same.length, entropy }
}

const joinColumns = (a: Column, b: Column): Column =>
  toColumn(
    [...a.slots, ...b.slots],
    a.numbers.map((number, row) => number * b.size + (b.numbers[row] as number)),
  )

export const sampleColumn = (slots: Group, rows: readonly Int32Array[]): Column =>
  toColumn(
    slots,
    rows.map((row) => slots.map((slot) => row[slot] ?? 0).join()),
  )

/** The group that shares most information with the others, such as a log that all processes follow. */
export function findHub(columns: readonly Column[]): Group {
  const shared = (a: Column, b: Column): number => (a === b ? 0 : a.entropy + b.entropy - joinColumns(a, b).entropy)
  const scores = columns.map((a) => columns.reduce((sum, b) => sum + shared(a, b), 0))
  return columns[scores.indexOf(Math.max(...scores))]?.slots ?? []
}

/** The neighbours that say most about each other are merged first. */
export function mergeNeighbours(given: readonly Column[]): readonly Group[] {
  const columns = [...given]
  function pairAt(at: number): { readonly both: Column; readonly shared: number } {
    const [a, b] = columns.slice(at) as [Column, Column]
    const both = joinColumns(a, b)
    // The ratio is 1 for independent columns, and 2 for equal ones. The 0.01 avoids a division by 0 if both are constant.
    return { both, shared: both.size > combinationsMax ? 0 : (a.entropy + b.entropy + 0.01) / (both.entropy + 0.01) }
  }
  const pairs = columns.slice(1).map((_, at) => pairAt(at))
  // With very few levels, the diagram would only list the states.
  while (columns.length > 4) {
    const best = Math.max(...pairs.map(({ shared }) => shared))
    const at = pairs.findIndex(({ shared }) => shared === best)
    if (best === 0) break
    columns.splice(at, 2, (pairs.splice(at, 1)[0] as ReturnType<typeof pairAt>).both)
    for (const near of [at - 1, at]) if (near >= 0 && near < pairs.length) pairs[near] = pairAt(near)
  }
  return columns.map(({ slots }) => slots)
}
