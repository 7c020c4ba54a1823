/** A mutant that takes effect so often in one trial has made a loop endless. */
const effectsMax = 20_000_000

/** One build holds all mutants of a sample. This turns one of them on, and notes where the others would have made a difference. */
class Switches {
  #active: number | null = null
  #effects = 0
  readonly ran = new Set<number>()
  readonly differed = new Set<number>()

  /** Null turns all mutants off. */
  turnOn(mutant: number | null): void {
    this.#active = mutant
    this.#effects = 0
    this.ran.clear()
    this.differed.clear()
  }

  force<T>(mutant: number, forced: T, value: T): T {
    const differs = Boolean(forced) !== Boolean(value)
    if (this.#active === null) (differs ? this.differed : this.ran).add(mutant)
    if (!differs || mutant !== this.#active) return value
    if (this.#effects++ > effectsMax) throw new Error("an endless loop")
    return forced
  }

  compare(mutant: number, operator: "<" | "<=" | ">" | ">=", left: number, right: number): boolean {
    const isLess = operator[0] === "<"
    const [strict, loose] = isLess ? [left < right, left <= right] : [left > right, left >= right]
    return operator.length === 1 ? this.force(mutant, loose, strict) : this.force(mutant, strict, loose)
  }
}

export const switches = new Switches()
