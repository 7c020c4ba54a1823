import type { ComponentCatalogue } from "./catalogue.ts"
import { ValueList } from "./value-list.ts"

/** The values of one component. `own` maps a number of the catalogue to the number in `values`, and `inCatalogue` is the reverse. */
interface Numbers {
  readonly values: ValueList
  readonly own: (number | undefined)[]
  readonly inCatalogue: (number | undefined)[]
}

/**
 * Numbers the values between the stages of an effect. Many of them are in no state, such as a message that is delivered at once. In
 * the catalogue they would make every row longer, and every thread would have to copy them.
 */
export class StageValues<S extends object> {
  /** The same components, with the numbers of this class. */
  readonly catalogue: ComponentCatalogue<S>
  /** How many values there are. */
  count = 0
  readonly #ofStates: ComponentCatalogue<S>
  readonly #bySlot: Numbers[] = []

  constructor(ofStates: ComponentCatalogue<S>) {
    this.#ofStates = ofStates
    this.catalogue = {
      ...ofStates,
      numberOf: (slot, value) => this.#numberOf(slot, value),
      valueOf: (slot, number) => this.#numbersAt(slot).values.list[number],
    }
  }

  /** Converts a number of the catalogue. 0 is the initial value in both. */
  own(slot: number, number: number): number {
    if (number === 0) return 0
    const { own } = this.#numbersAt(slot)
    own[number] ??= this.#numberOf(slot, this.#ofStates.valueOf(slot, number))
    return own[number]
  }

  /** Converts a number back. This adds the value to the catalogue. */
  inCatalogue(slot: number, number: number): number {
    const { values, own, inCatalogue } = this.#numbersAt(slot)
    inCatalogue[number] ??= this.#ofStates.numberOf(slot, values.list[number])
    own[inCatalogue[number]] = number
    return inCatalogue[number]
  }

  #numberOf(slot: number, value: unknown): number {
    const { values } = this.#numbersAt(slot)
    const hash = this.#ofStates.hashOf(slot, value)
    const known = values.find(value, hash)
    if (known !== undefined) return known
    this.count += 1
    return values.add(value, hash)
  }

  #numbersAt(slot: number): Numbers {
    while (this.#bySlot.length <= slot) {
      const next = this.#bySlot.length
      this.#bySlot.push({ values: new ValueList(), own: [0], inCatalogue: [0] })
      this.#numberOf(next, this.#ofStates.valueOf(next, 0))
    }
    return this.#bySlot[slot] as Numbers
  }
}
