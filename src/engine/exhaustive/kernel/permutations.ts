// Symmetry reduction in the kernel needs two tables for each permutation: from which component each component gets its
// value, and which number that value has after renaming. The first is written in advance. The second is filled as the
// kernel asks, because renaming a value runs the model's code.

import type { Canonicaliser } from "../parts/canon.ts"
import { Arena, type PagedMemory } from "./memory.ts"

const move = { source: 0, images: 1, length: 2, words: 3 } as const

/** Copies the permutations of a canon to the kernel, from the second one on. assembly/canon.ts describes the records. */
export class KernelPermutations {
  readonly #memory: PagedMemory
  readonly #canon: Canonicaliser
  readonly #arena: Arena
  #order: Int32Array = new Int32Array(0)
  #moves = 0

  constructor(memory: PagedMemory, canon: Canonicaliser) {
    this.#memory = memory
    this.#canon = canon
    this.#arena = new Arena(memory)
  }

  /** Writes where the present components move, and returns the address. This can add components. */
  write(): number {
    const arena = this.#arena
    const order = this.#canon.order()
    const count = this.#canon.size - 1
    arena.clear()
    this.#order = order
    this.#moves = arena.take(count * order.length * move.words)
    for (let permutation = 0; permutation < count; permutation += 1)
      for (const [position, slot] of order.entries())
        this.#memory.set(
          this.#moveOf(permutation, position),
          move.source,
          this.#canon.sourceOf(permutation + 1, slot) * 4,
        )
    // A `Group` record: the numbers of permutations and of components, the offsets of those components, the moves, and
    // room for one image.
    return arena.put([
      count,
      order.length,
      arena.put(order.map((slot) => slot * 4)),
      this.#moves,
      arena.take(order.length),
    ])
  }

  /** Finds the image of a value, and adds it to the kernel's table. */
  imageOf(permutation: number, position: number, value: number): number {
    const memory = this.#memory
    // The kernel leaves out the canon's permutation 0, which changes nothing, so its numbers are lower by 1.
    const image = this.#canon.imageAt(permutation + 1, this.#order[position] as number, value)
    const address = this.#moveOf(permutation, position)
    const length = memory.get(address, move.length)
    if (value >= length) {
      memory.set(address, move.images, this.#arena.extend(memory.get(address, move.images), length, value * 2 + 4))
      memory.set(address, move.length, value * 2 + 4)
    }
    // The table stores the image plus 1, because 0 means that it is not known.
    memory.set(memory.get(address, move.images), value, image + 1)
    return image
  }

  #moveOf(permutation: number, position: number): number {
    return this.#moves + (permutation * this.#order.length + position) * move.words * 4
  }
}
