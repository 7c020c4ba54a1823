import type { StatePlace } from "./place.ts"

interface ArrayCopy {
  readonly place: StatePlace
  readonly original: readonly unknown[]
  /** The copy that the model's code gets, and another to compare it with. */
  readonly lent: unknown[]
  readonly items: readonly unknown[]
}

/**
 * In V8, `filter` and its like take six times as long on a frozen array. So code that runs for every state gets copies that are
 * not frozen, and is checked afterwards.
 */
export class ArrayCopies {
  readonly #bySlot = new Map<number, ArrayCopy>()
  readonly #unchecked: ArrayCopy[] = []

  of(place: StatePlace, original: readonly unknown[]): readonly unknown[] {
    let copy = this.#bySlot.get(place.slot)
    if (copy?.original !== original) {
      copy = { place, original, lent: [...original], items: [...original] }
      this.#bySlot.set(place.slot, copy)
    }
    if (!this.#unchecked.includes(copy)) this.#unchecked.push(copy)
    return copy.lent
  }

  /** A place whose copy was changed since the last call. */
  findChanged(): StatePlace | undefined {
    for (let copy = this.#unchecked.pop(); copy !== undefined; copy = this.#unchecked.pop()) {
      const { lent, items, place } = copy
      if (lent.length !== items.length) return place
      for (let at = 0; at < items.length; at += 1) if (lent[at] !== items[at]) return place
    }
    return undefined
  }
}
