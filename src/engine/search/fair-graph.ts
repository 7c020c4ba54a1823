import { type Ending, isFairIn } from "../healing.ts"
import type { Values } from "../memo/catalogue.ts"
import { doubled } from "../memo/int-list.ts"
import { withSlots } from "../memo/row-capacity.ts"
import type { RowModel } from "../memo/row-model.ts"
import { grownLayout, newLayout, pack } from "./row-layout.ts"
import { Store } from "./store.ts"

/** A step of kind `protocol` or `healing` that changes the state, and the state after it. */
export interface Edge {
  readonly to: number
  /** The number of the step. */
  readonly step: number
}

/**
 * The states and steps that are possible after faults and workload have stopped. The graph grows as its edges are read.
 */
export interface FairGraph {
  /** Adds a state unless it is known, and returns its index. */
  add(row: Int32Array): number
  /** The edges from a state, in the order of actions and choices. */
  edges(index: number): readonly Edge[]
  /** Valid until the next call of `row` or `edges`. */
  row(index: number): Int32Array
  count(): number
  bytes(): number
}

export function newFairGraph<S extends object>(rowModel: RowModel<S>, ending: Ending): FairGraph {
  const { catalogue, transitions, model } = rowModel
  const isFairAction = model.actions.map(isFairIn(ending))
  const store = new Store(newLayout(new Int32Array(catalogue.slots.length)))
  let words: Int32Array = new Int32Array(64)
  let here: Int32Array = new Int32Array(0)
  let packedHere: Int32Array = new Int32Array(words.length)

  function fits(row: Int32Array): boolean {
    const { most } = store.layout
    for (let slot = 0; slot < catalogue.slots.length; slot += 1)
      if (!((row[slot] as number) <= (most[slot] ?? 0))) return false
    return true
  }

  function relayout(): void {
    store.relayout(
      grownLayout(
        store.layout,
        catalogue.slots.map(({ list }) => list.length),
      ),
    )
    while (words.length < store.layout.words) words = doubled(words)
    packedHere = new Int32Array(words.length)
  }

  function add(row: Int32Array): number {
    if (!fits(row)) relayout()
    pack(store.layout, row, words, 0)
    rowModel.hash(row)
    return addWords(rowModel.hashes.low, rowModel.hashes.high)
  }

  function addWords(low: number, high: number): number {
    return store.add(words, 0, low, high, 0, 0) ? store.count - 1 : store.indexOf(words, 0, low)
  }

  function row(index: number): Int32Array {
    here = withSlots(here, catalogue.slots.length)
    store.unpack(index, here)
    return here
  }

  /** Adds the state after a transition from `here`, which has these hashes. A step writes few components, so it adjusts only those. */
  function addAfter(transition: number, lowHere: number, highHere: number): number {
    const { word, shift, most } = store.layout
    const { from, written } = transitions
    let low = lowHere
    let high = highHere
    words.set(packedHere)
    for (let at = from.all[transition] as number; at < (from.all[transition + 1] as number); at += 2) {
      const slot = written.all[at] as number
      const value = written.all[at + 1] as number
      const old = here[slot] as number
      if (value === old) continue
      if (value > (most[slot] ?? 0)) {
        relayout()
        pack(store.layout, here, packedHere, 0)
        return addAfter(transition, lowHere, highHere)
      }
      const values = catalogue.slots[slot] as Values
      low ^= (values.low[old] as number) ^ (values.low[value] as number)
      high ^= (values.high[old] as number) ^ (values.high[value] as number)
      const to = word[slot] as number
      words[to] = (words[to] as number) ^ ((old ^ value) << (shift[slot] as number))
    }
    return addWords(low, high)
  }

  function edges(index: number): readonly Edge[] {
    const count = transitions.find(row(index))
    here = withSlots(here, catalogue.slots.length)
    rowModel.hash(here)
    const { low, high } = rowModel.hashes
    pack(store.layout, here, packedHere, 0)
    const found: Edge[] = []
    for (let ordinal = 0; ordinal < count; ordinal += 1) {
      const transition = transitions.found.all[ordinal] as number
      if (!isFairAction[transitions.actionNumbers.all[transition] as number]) continue
      const to = addAfter(transition, low, high)
      if (to !== index) found.push({ to, step: transitions.stepNumbers.all[transition] as number })
    }
    return found
  }

  return { add, edges, row, count: () => store.count, bytes: () => store.bytes() }
}
