import { doubleCapacity } from "./int-list.ts"
import type { QueryLookup } from "./queries.ts"

/** A miss costs a few times as much as the query alone. So a memo pays only for a query that finds this share of its answers there. */
const hitsMin = 0.5
/** Rows after which the share is known. Fewer would mistake the start of a search, when everything is new, for the rest. */
const windowRows = 4_096
/** A window ends early, after at least so many rows, once it has had so many misses. */
const costly = { rows: 512, misses: 30_000 } as const

/** Runs those queries of a memo directly whose answers are seldom needed again. It does so for good, and gives the same answers. */
export class MemoBypass {
  readonly #memo: QueryLookup
  readonly #answer: (query: number, row: Int32Array) => number
  /** The queries that run without the memo. */
  #direct: readonly number[] = []
  /** The queries that still use the memo. Undefined while all do. */
  #memoized: readonly number[] | undefined
  #rows = 0
  /** The evaluations that were no miss of this window: earlier ones, and direct ones. */
  #otherEvaluations = 0
  /** By query: how often it had run when the window began. */
  #before: Float64Array

  /** `answer` runs a query without the memo. */
  constructor(memo: QueryLookup, answer: (query: number, row: Int32Array) => number) {
    this.#memo = memo
    this.#answer = answer
    this.#before = memo.evaluationsOf.slice()
  }

  /** Counts rows that were looked up. Returns whether some query now runs directly. */
  review(rows: number): boolean {
    this.#rows += rows
    const misses = this.#memo.counts.evaluations - this.#otherEvaluations
    if (this.#rows >= windowRows || (this.#rows >= costly.rows && misses >= costly.misses)) {
      this.#otherEvaluations += misses
      this.#choose()
    }
    return this.#direct.length > 0
  }

  /** Ends a window of rows. The queries that missed too often in it run directly from now on. */
  #choose(): void {
    const { evaluationsOf } = this.#memo
    const queries = this.#memoized ?? [...evaluationsOf.keys()]
    const pays = (query: number): boolean =>
      (evaluationsOf[query] as number) - (this.#before[query] as number) <= (1 - hitsMin) * this.#rows
    if (!queries.every(pays)) {
      this.#direct = [...this.#direct, ...queries.filter((query) => !pays(query))]
      this.#memoized = queries.filter(pays)
    }
    this.#before = evaluationsOf.slice()
    this.#rows = 0
  }

  /** Like the memo's `lookUp`, and writes to the memo's `answers`. The direct queries run last. */
  lookUp(row: Int32Array): number {
    const memo = this.#memo
    this.review(1)
    let count = memo.lookUp(row, this.#memoized)
    if (this.#direct.length === 0) return count
    for (const query of this.#direct) {
      const answer = this.#answer(query, row)
      if (answer === 0) continue
      if (count === memo.answers.length) memo.answers = doubleCapacity(memo.answers)
      memo.answers[count] = answer
      count += 1
    }
    this.#otherEvaluations += this.#direct.length
    memo.counts.evaluations += this.#direct.length
    memo.counts.lookUps += this.#direct.length / memo.evaluationsOf.length
    return count
  }
}
