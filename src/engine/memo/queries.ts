// The interfaces of a memo. A query is a pure function of a row, and its answer is a number. bundled-lookup.ts
// implements the look-up, and query-memo.ts connects it with the model's code.

import type { IntList } from "./int-list.ts"

/** Pure functions of a row, such as an action with one of its choices, or a property. A query is known by its index. */
export interface RowQueries {
  readonly count: number
  /**
   * Runs a query on a row. Returns its answer and the positions of the row that it read, in order. Answer 0 means
   * nothing, for example that the action is not enabled. It is by far the most frequent answer.
   */
  evaluate(query: number, row: Int32Array): QueryEvaluation
  /** Called where a query gives two different answers to the same values. It throws an error, or forgets the query. */
  onConflict(query: number, cause: NotDeterministicError): void
  /** Called before a query runs. If its answer is known from earlier or from another thread, this adds it with `insert`. */
  recall(query: number): void
}

export interface QueryEvaluation {
  readonly answer: number
  readonly read: readonly number[]
}

/** Answers all queries for a row at once. A query runs only where no memoized answer fits. */
export interface QueryLookup {
  /**
   * Writes all answers except 0 to `answers`, in no particular order, and returns how many there are. With `only`, other queries
   * do not run. Each such list gets bundles of its own, so pass the same one again.
   */
  lookUp(row: Int32Array, only?: readonly number[]): number
  answers: Int32Array
  /** Removes the memoized answers of a query because they are no longer valid. */
  forget(query: number): void
  /** Adds an answer that was found earlier, or by another thread. */
  insert(query: number, read: readonly number[], numbers: readonly number[], answer: number): void
  /**
   * How often a query ran, for how many rows answers were looked up, and how many nodes the decision trees have. A look-up of
   * some queries counts as their share of one.
   */
  readonly counts: { evaluations: number; lookUps: number; readonly nodes: number }
  /** By query: how often it ran on a miss. */
  readonly evaluationsOf: Float64Array
  /** Approximate memory in use. */
  bytes(): number
  readonly bundles: LookupBundles
}

/** The single steps of a look-up. The kernel copies them to its own tables. */
export interface LookupBundles {
  readonly queries: number
  /** Changes when memoized answers are removed. All bundles are invalid then. */
  readonly version: number
  /** Fills `answers` and `next` for a bundle and a row. A look-up begins with bundle 0. Returns false if `version` has changed. */
  visit(bundle: number, row: Int32Array): boolean
  /** Like `visit`, but given only the number that the bundle reads, and no row. Returns false if a query would have to run. */
  visitKnown(bundle: number, number: number): boolean
  readonly answers: IntList
  readonly next: IntList
  /** The position in a row that a bundle reads. */
  positionOf(bundle: number): number
}

/** Thrown where a query read the same values as before, but then read something else or gave another answer. */
export class NotDeterministicError extends Error {
  readonly query: number

  constructor(query: number) {
    super(`query ${query} is not deterministic`)
    this.query = query
  }
}
