// One thread's instance of the WebAssembly kernel, and the code that keeps its tables in step with the memos.
//
// On a cache miss, the kernel calls back into TypeScript, which runs the model's code. That can add components, for
// which the kernel's buffers have no room. The callback then throws `OutgrownError` through the kernel, and `call`
// rebuilds the buffers and repeats the call.

import type { RowModel } from "../../memo/row-model.ts"
import type { Canonicaliser } from "../parts/canon.ts"
import { newLayout, type RowLayout } from "../parts/row-layout.ts"
import type { ThreadReport } from "../parts/thread-report.ts"
import { KernelComponents } from "./components.ts"
import { instantiate, type KernelExports } from "./instance.ts"
import { Arena, type PagedMemory } from "./memory.ts"
import { MemoMirror, newAnswerCopier } from "./mirror.ts"
import { KernelPermutations } from "./permutations.ts"
import { columnWords } from "./sizes.ts"

/** The first fields of `Workspace` in assembly/workspace.ts. */
export const workspace = { written: 0, obstacle: 1, outDegree: 2, rowBytes: 3, layout: 4, words: 23 } as const

const memos = { transitions: 0, stateChecker: 1, stepChecker: 2, constraint: 3 } as const

/** Ends a call of the kernel whose rows or permutations lack a new component. */
class OutgrownError extends Error {}

/** The kernel of one thread, with its copies of everything that the thread has learned about the model. */
export class Kernel<S extends object> {
  readonly exports: KernelExports
  readonly memory: PagedMemory
  readonly components: KernelComponents
  /** For records that are needed until the search ends. */
  readonly lasting: Arena
  /** The address of the workspace. */
  readonly space: number
  /** A packed row has at least one word here. */
  layout: RowLayout = { ...newLayout([]), words: 1 }
  /** The row that the kernel unpacks states to. */
  row: Int32Array = new Int32Array(0)
  /** The row that step properties read: the number of the step, and each component before and after it. */
  #both: Int32Array = new Int32Array(0)
  readonly #rowModel: RowModel<S>
  readonly #mirrors: readonly MemoMirror[]
  readonly #permutations: KernelPermutations | undefined
  readonly #rows: Arena
  /** How many components the records have room for, and how many values they have. */
  #slotsMax = -1
  #values = 0

  constructor(memory: PagedMemory, rowModel: RowModel<S>, canon: Canonicaliser | undefined, report: ThreadReport) {
    const { catalogue, transitions, stateChecker, stepChecker, invariants, constraint } = rowModel
    const lasting = new Arena(memory)
    this.memory = memory
    this.lasting = lasting
    this.space = lasting.take(workspace.words)
    this.components = new KernelComponents(memory, lasting, catalogue.slots)
    this.#rowModel = rowModel
    this.#rows = new Arena(memory)
    this.#permutations = canon && new KernelPermutations(memory, canon)
    this.#mirrors = [
      new MemoMirror(
        memory,
        lasting,
        memos.transitions,
        transitions.memo.bundles,
        newAnswerCopier(memory, lasting, transitions),
      ),
      new MemoMirror(memory, lasting, memos.stateChecker, stateChecker.bundles),
      new MemoMirror(memory, lasting, memos.stepChecker, stepChecker.memo.bundles),
      ...(constraint ? [new MemoMirror(memory, lasting, memos.constraint, constraint.bundles)] : []),
    ]
    const mirrorOf = (memo: number): MemoMirror => this.#mirrors[memo] as MemoMirror
    this.exports = instantiate(memory.shared, {
      resolve: (memo, bundle) =>
        this.#learned(mirrorOf(memo).resolve(bundle, memo === memos.stepChecker ? this.#both : this.row)),
      resolveKnown: (memo, bundle, value) => mirrorOf(memo).resolveKnown(bundle, value),
      allocate: (memo, bytes) => mirrorOf(memo).tables.take(bytes / 4),
      imageOf: (permutation, position, value) =>
        this.#learned((this.#permutations as KernelPermutations).imageOf(permutation, position, value)),
      // An answer is the index of a property in its memo, from 1. The board numbers the step properties after the invariants.
      report: (memo, answer, parent, ordinal) =>
        report.reportFinding((memo === memos.stepChecker ? invariants.length : 0) + answer - 1, parent, ordinal),
    })
    this.#rebuild()
  }

  /** Calls the kernel with tables that are up to date. It may call it again, so `work` must be safe to repeat. */
  call<T>(work: () => T): T {
    for (;;) {
      if (this.#isOutgrown()) this.#rebuild()
      this.#update()
      try {
        return work()
      } catch (error) {
        if (!(error instanceof OutgrownError)) throw error
      }
    }
  }

  /** Changes the layout, and returns the address of the old one. */
  setLayout(layout: RowLayout): number {
    if (this.#isOutgrown()) this.#rebuild()
    const old = this.components.layout
    this.layout = layout
    this.components.setLayout(layout, this.row.length)
    this.memory.set(this.space, workspace.layout, this.components.layout)
    return old
  }

  /** The model's code has run, so there may be new values and components. */
  #learned(answer: number): number {
    if (this.#isOutgrown()) throw new OutgrownError()
    this.#update()
    return answer
  }

  #isOutgrown(): boolean {
    return this.#rowModel.catalogue.slots.length > this.#slotsMax
  }

  /** Drops the kernel's copies of memos that have changed, and copies the hashes of new values. */
  #update(): void {
    const { slots, added } = this.#rowModel.catalogue
    for (let memo = 0; memo < this.#mirrors.length; memo += 1) (this.#mirrors[memo] as MemoMirror).update()
    for (; this.#values < added.length; this.#values += 1) this.components.addValues(added.all[this.#values] as number)
    this.memory.set(this.space, workspace.rowBytes, slots.length * 4)
  }

  /** Writes the records again whose size depends on the number of components. */
  #rebuild(): void {
    const { catalogue, stepProperties, transitions } = this.#rowModel
    const group = this.#permutations?.write() ?? 0
    const capacity = 2 ** Math.ceil(Math.log2(catalogue.slots.length + 1))
    // `group` is the address of the permutations, or 0 without symmetry. They cover only the present components, so with symmetry every
    // new component needs a rebuild.
    this.#slotsMax = group === 0 ? capacity : catalogue.slots.length
    this.#rows.clear()
    this.row = this.memory.view(this.#rows.take(capacity), capacity)
    this.#both = this.memory.view(this.#rows.take(capacity * 2 + 1), capacity * 2 + 1)
    this.components.setLayout(this.layout, capacity)
    const columns = (count: number): number => this.#rows.take(count * columnWords)
    // The fields of `Workspace` in assembly/workspace.ts, in order from `layout` on.
    this.memory.write(this.space + workspace.layout * 4, [
      this.components.layout,
      this.row.byteOffset,
      this.#both.byteOffset,
      columns(capacity),
      columns(capacity),
      stepProperties.length === 0 ? 0 : columns(this.#both.length),
      columns(1),
      columns(2),
      columns(1),
      columns(1),
      this.#rows.take(capacity * 2),
      this.#rows.take(capacity + 3),
      this.#rows.take(transitions.queryCount),
      transitions.queryCount,
      group,
      ...this.#mirrors.map(({ address }) => address),
    ])
  }
}
