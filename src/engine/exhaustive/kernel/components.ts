// The kernel cannot read JavaScript objects. To unpack and hash rows, it needs each component's position in a packed
// row, and the hash of each of its values. This file keeps both up to date in the kernel's memory.

import type { ComponentValues } from "../../memo/catalogue.ts"
import type { RowLayout } from "../parts/row-layout.ts"
import { Arena, type PagedMemory } from "./memory.ts"

const componentWords = 4
const hashesField = 3

/** The hashes of one component's values in the kernel: how many there are, and how many fit. */
interface Hashes {
  address: number
  count: number
  room: number
}

/** Copies the layout of rows and the hashes of values to the kernel. assembly/rows.ts describes the records. */
export class KernelComponents {
  /** The address of the layout. */
  layout = 0
  readonly #memory: PagedMemory
  readonly #lasting: Arena
  readonly #slots: readonly ComponentValues[]
  readonly #hashes: Hashes[] = []
  readonly #arenas: [Arena, Arena]
  #components = 0

  constructor(memory: PagedMemory, lasting: Arena, slots: readonly ComponentValues[]) {
    this.#memory = memory
    this.#lasting = lasting
    this.#slots = slots
    this.#arenas = [new Arena(memory), new Arena(memory)]
  }

  /** Writes a layout with room for so many components. The one before stays valid, so that rows can be converted. */
  setLayout({ used, word, shift, most, words }: RowLayout, capacity: number): void {
    // Two arenas take turns, so this overwrites the layout before the last one.
    this.#arenas.reverse()
    const [arena] = this.#arenas
    arena.clear()
    this.#components = arena.take(capacity * componentWords)
    for (const slot of used)
      this.#memory.write(this.#addressOf(slot), [
        (word[slot] as number) * 4,
        shift[slot] as number,
        most[slot] as number,
      ])
    for (const [slot, { address }] of this.#hashes.entries())
      this.#memory.set(this.#addressOf(slot), hashesField, address)
    const offsets = arena.put(used.map((slot) => slot * 4))
    // A `Layout` record: the components, the start and the end of the offsets of those that have bits, and the bytes of a packed row.
    this.layout = arena.put([this.#components, offsets, offsets + used.length * 4, words * 4])
  }

  /** Copies the hashes of the new values of a component. */
  addValues(slot: number): void {
    const { list, low, high } = this.#slots[slot] as ComponentValues
    this.#hashes[slot] ??= { address: 0, count: 0, room: 0 }
    const hashes = this.#hashes[slot]
    if (list.length > hashes.room) {
      hashes.room = low.length
      hashes.address = this.#lasting.extend(hashes.address, hashes.count * 2, hashes.room * 2)
      this.#memory.set(this.#addressOf(slot), hashesField, hashes.address)
    }
    for (; hashes.count < list.length; hashes.count += 1) {
      this.#memory.set(hashes.address, hashes.count * 2, low[hashes.count] as number)
      this.#memory.set(hashes.address, hashes.count * 2 + 1, high[hashes.count] as number)
    }
  }

  #addressOf(slot: number): number {
    return this.#components + slot * componentWords * 4
  }
}
