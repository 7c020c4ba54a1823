import { NotDeterministicError } from "./queries.ts"

/** The position that the query reads next. For each number found there, the next node or the answer follows. */
export class DecisionNode {
  readonly position: number
  /** Most nodes have one or two branches, and a map for each would take most of the memory. */
  #number = -1
  #next: DecisionNode | number = 0
  #otherNumber = -1
  #otherNext: DecisionNode | number = 0
  #more: Map<number, DecisionNode | number> | undefined

  constructor(position: number) {
    this.position = position
  }

  get(number: number): DecisionNode | number | undefined {
    if (number === this.#number) return this.#next
    return number === this.#otherNumber ? this.#otherNext : this.#more?.get(number)
  }

  /** Adds a branch for a number that has none. */
  set(number: number, next: DecisionNode | number): void {
    if (this.#number < 0) {
      this.#number = number
      this.#next = next
    } else if (this.#otherNumber < 0) {
      this.#otherNumber = number
      this.#otherNext = next
    } else {
      this.#more ??= new Map()
      this.#more.set(number, next)
    }
  }
}

/** The number that a query found at the position that it read as its `index`th. */
export type NumberAt = (position: number, index: number) => number

/**
 * The memoized answers, one tree for each query. The root is the position that the query reads first. Each number found
 * there leads to the position that it reads next, and so on down to the answer.
 */
export interface DecisionTrees {
  /** By query. */
  readonly roots: ReadonlyMap<number, DecisionNode | number>
  /** The number of nodes and answers. */
  readonly size: number
  /** Fails with NotDeterministicError where the same numbers led to another answer or another position before. */
  insert(query: number, read: readonly number[], numberAt: NumberAt, answer: number): void
  forget(query: number): void
}

export function newDecisionTrees(): DecisionTrees {
  const roots = new Map<number, DecisionNode | number>()
  const sizes = new Map<number, number>()
  let size = 0
  return {
    roots,
    get size() {
      return size
    },
    insert(query, read, numberAt, answer) {
      let branches: Pick<DecisionNode, "get" | "set"> = roots
      let at = query
      const before = size
      for (let index = 0; index < read.length; index += 1) {
        const position = read[index] as number
        const known = branches.get(at)
        if (typeof known === "number" || (known !== undefined && known.position !== position))
          throw new NotDeterministicError(query)
        const node = known ?? new DecisionNode(position)
        if (known === undefined) {
          branches.set(at, node)
          size += 1
        }
        branches = node
        at = numberAt(position, index)
      }
      const known = branches.get(at)
      if (known !== undefined && known !== answer) throw new NotDeterministicError(query)
      if (known !== undefined) return
      size += 1
      branches.set(at, answer)
      sizes.set(query, (sizes.get(query) ?? 0) + size - before)
    },
    forget(query) {
      size -= sizes.get(query) ?? 0
      sizes.delete(query)
      roots.delete(query)
    },
  }
}
