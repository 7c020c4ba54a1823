// A cursor over the states of a `StateStore`, for the liveness graph (fair-graph.ts). To find the state after an edge,
// the graph changes a few components, looks the result up, and changes them back.

import type { ComponentValues } from "../memo/catalogue.ts"
import { withSlots } from "../memo/row-capacity.ts"
import { growLayout, pack } from "./parts/row-layout.ts"
import type { StateStore } from "./parts/store.ts"

/**
 * One state of a store at a time: as a row, packed, and hashed. States that are visited one after another differ in few
 * components, so it updates only those. It begins with the initial state, and gives the store more bits where a value needs them.
 */
export class MovingRow {
  /** Replaced when it moves to a state with new components. */
  row: Int32Array
  #packed: Int32Array
  #low = 0
  #high = 0
  readonly #store: StateStore
  readonly #slots: readonly ComponentValues[]

  constructor(store: StateStore, slots: readonly ComponentValues[]) {
    this.#store = store
    this.#slots = slots
    this.row = new Int32Array(slots.length)
    this.#packed = new Int32Array(store.layout.words)
  }

  /** Makes room for the components that have appeared since the last call. */
  extend(): void {
    this.row = withSlots(this.row, this.#slots.length)
  }

  /** Slots that the other row lacks are 0. */
  moveTo(other: Int32Array): void {
    this.extend()
    const { row } = this
    for (let slot = 0; slot < row.length; slot += 1) {
      const value = slot < other.length ? (other[slot] as number) : 0
      if (value !== row[slot]) this.set(slot, value)
    }
  }

  moveToStored(index: number): void {
    this.extend()
    const { row } = this
    const packed = this.#packed
    const { used, word, shift, most } = this.#store.layout
    this.#store.copyRow(index, packed, 0)
    for (let at = 0; at < used.length; at += 1) {
      const slot = used[at] as number
      const value = ((packed[word[slot] as number] as number) >>> (shift[slot] as number)) & (most[slot] as number)
      if (value !== row[slot]) this.#setUnpacked(slot, value)
    }
  }

  /** Changes one component. */
  set(slot: number, value: number): void {
    const old = this.row[slot] as number
    if (value === old) return
    if (value > (this.#store.layout.most[slot] ?? 0)) this.#relayout()
    const { word, shift } = this.#store.layout
    const at = word[slot] as number
    this.#packed[at] = (this.#packed[at] as number) ^ ((old ^ value) << (shift[slot] as number))
    this.#setUnpacked(slot, value)
  }

  /** Adds the state to the store unless it is known, and returns its index. */
  keep(): number {
    const store = this.#store
    // The last two arguments are the parent and the ordinal, which this graph does not use.
    const isNew = store.add(this.#packed, 0, this.#low, this.#high, 0, 0)
    return isNew ? store.count - 1 : store.indexOf(this.#packed, 0, this.#low)
  }

  #setUnpacked(slot: number, value: number): void {
    const { low, high } = this.#slots[slot] as ComponentValues
    const old = this.row[slot] as number
    this.#low ^= (low[old] as number) ^ (low[value] as number)
    this.#high ^= (high[old] as number) ^ (high[value] as number)
    this.row[slot] = value
  }

  #relayout(): void {
    const counts = this.#slots.map(({ list }) => list.length)
    const layout = growLayout(this.#store.layout, counts)
    this.#store.relayout(layout)
    this.#packed = new Int32Array(layout.words)
    pack(layout, this.row, this.#packed, 0)
  }
}
