import { isObject, sameData } from "../data.ts"
import type { ValueHash } from "./hash.ts"

/** Numbers the distinct values of one component. */
export class ValueList {
  /** By number. */
  readonly list: unknown[] = []
  readonly #scalars = new Map<unknown, number>()
  /** The numbers of the objects, by their hash. After a collision, an object has the next key that was free. */
  readonly #objects = new Map<number, number>()

  /** Needs no hash. Undefined for any object. */
  findScalar(value: unknown): number | undefined {
    return isObject(value) ? undefined : this.#scalars.get(value)
  }

  find(value: unknown, hash: ValueHash): number | undefined {
    if (!isObject(value)) return this.findScalar(value)
    for (let key = hash.low; ; key += 1) {
      const number = this.#objects.get(key)
      if (number === undefined || sameData(this.list[number], value)) return number
    }
  }

  /** Adds a value that `find` does not know, and returns its number. */
  add(value: unknown, hash: ValueHash): number {
    const number = this.list.length
    this.list.push(value)
    if (isObject(value)) {
      let key = hash.low
      while (this.#objects.has(key)) key += 1
      this.#objects.set(key, number)
    } else this.#scalars.set(value, number)
    return number
  }
}
