// The kernel's copy of a memo, which is filled on demand.
//
// A look-up goes from bundle to bundle. A bundle reads one component, and maps its value to a result: the answers that
// are now known, and the bundles to visit next. If the kernel's table lacks a value, the kernel calls `resolve`, which
// asks the TypeScript memo and writes the result as a record in the kernel's memory.

import type { LookupBundles } from "../../memo/queries.ts"
import type { Transitions } from "../../memo/transitions.ts"
import { Arena, type PagedMemory } from "./memory.ts"
import { blockStates } from "./sizes.ts"

/** An address in the first page, which reads as a result without bundles and answers. */
const nothing = 16
const itemWords = 4
/** Each bundle begins with a table of a count and two branches, so with the mask 1. Most never need a larger one. */
const firstTableWords = 5

/** Copies the bundles of a memo to the kernel as it asks for them. assembly/lookup.ts describes the records. */
export class MemoMirror {
  readonly address: number
  readonly tables: Arena
  readonly #memory: PagedMemory
  readonly #bundles: LookupBundles
  readonly #wordOf: (answer: number) => number
  #version: number

  /** `wordOf` converts an answer to the word that the kernel gets for it. */
  constructor(
    memory: PagedMemory,
    lasting: Arena,
    id: number,
    bundles: LookupBundles,
    wordOf = (answer: number) => answer,
  ) {
    const newList = (): number => lasting.take((bundles.queries * blockStates + 1) * itemWords)
    // A `Memo` record: no first result yet, the id, three work lists, and a look-up width of one state.
    this.address = lasting.put([0, id, newList(), newList(), newList(), 1])
    this.tables = new Arena(memory)
    this.#memory = memory
    this.#bundles = bundles
    this.#wordOf = wordOf
    this.#version = bundles.version
  }

  /** Drops the copies if the memo has dropped its bundles. */
  update(): void {
    if (this.#version === this.#bundles.version) return
    this.#version = this.#bundles.version
    this.#memory.set(this.address, 0, 0)
    this.tables.clear()
  }

  /** The address of a bundle's result for a row. Returns 0 where the memo has dropped its bundles meanwhile. */
  resolve(bundle: number, row: Int32Array): number {
    return this.#bundles.visit(bundle, row) ? this.#copyResult() : 0
  }

  /** The same for the value that the bundle reads. Returns 0 where a query has to run. */
  resolveKnown(bundle: number, value: number): number {
    return this.#bundles.visitKnown(bundle, value) ? this.#copyResult() : 0
  }

  /**
   * Writes the result of the last visit, and returns its address. It has the two counts, four words for each next
   * bundle (the offset that it reads, its mask, its table and its id), the answers, and then the bundles' empty tables.
   */
  #copyResult(): number {
    const { answers, next, positionOf } = this.#bundles
    if (answers.length + next.length === 0) return nothing
    const memory = this.#memory
    const words = 2 + next.length * 4 + Math.max(1, answers.length)
    const result = this.tables.take(words + next.length * firstTableWords)
    memory.set(result, 0, next.length)
    memory.set(result, 1, answers.length)
    let field = 2
    for (let at = 0; at < next.length; at += 1, field += 4) {
      memory.set(result, field, positionOf(next.all[at] as number) * 4)
      memory.set(result, field + 1, 1)
      memory.set(result, field + 2, result + (words + at * firstTableWords + 1) * 4)
      memory.set(result, field + 3, next.all[at] as number)
    }
    for (let at = 0; at < answers.length; at += 1)
      memory.set(result, field + at, this.#wordOf(answers.all[at] as number))
    return result
  }
}

/** Copies the transitions of an answer to the kernel, once, and gives their address. assembly/workspace.ts describes the records. */
export function newAnswerCopier<S>(
  memory: PagedMemory,
  lasting: Arena,
  { queryOf, firstTransition, actionNumbers, stepNumbers, from, written }: Transitions<S>,
): (answer: number) => number {
  const addresses = new Map<number, number>()
  return (answer) => {
    const known = addresses.get(answer)
    if (known !== undefined) return known
    const first = firstTransition.all[answer] as number
    const end = firstTransition.all[answer + 1] as number
    const address = lasting.take(2 + (end - first) * 3 + (from.all[end] as number) - (from.all[first] as number))
    const words = [queryOf.all[answer] as number, end - first]
    for (let transition = first; transition < end; transition += 1) {
      const begin = from.all[transition] as number
      const count = (from.all[transition + 1] as number) - begin
      const next = address + (words.length + 3 + count) * 4
      words.push(actionNumbers.all[transition] as number, stepNumbers.all[transition] as number, next)
      for (let at = begin; at < begin + count; at += 2)
        words.push((written.all[at] as number) * 4, written.all[at + 1] as number)
    }
    memory.write(address, words)
    addresses.set(answer, address)
    return address
  }
}
