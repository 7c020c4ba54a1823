import { byItem } from "../splits/items.ts"
import type { ViewLender } from "../view-lender.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { type StatePlace, splitUp } from "./place.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { newValueBuilder } from "./row-to-state.ts"

/** Where the components of a state are in a row: slot × `times` + `plus`. Some rows hold two states. */
export interface RowPositions {
  readonly times: number
  readonly plus: number
}

/** In a row that holds one state, the position of a component is its slot. */
export const oneState = { times: 1, plus: 0 } as const satisfies RowPositions

/** Reads one state of the row that the recorder holds. Everything counts as a read. */
export class RowReader {
  readonly lender: ViewLender
  private readonly catalogue: Pick<ComponentCatalogue<object>, "child" | "valueOf">
  private readonly recorder: ReadRecorder
  private readonly times: number
  private readonly plus: number

  constructor(catalogue: RowReader["catalogue"], recorder: ReadRecorder, { times, plus }: RowPositions) {
    this.catalogue = catalogue
    this.recorder = recorder
    this.lender = recorder.lender
    this.times = times
    this.plus = plus
  }

  /** Identifies the running recording. A value that was read in another recording must be read again to count as read. */
  get recording(): number {
    return this.recorder.recording
  }

  /** The value of a place's own component, which can be `absent` or `splitUp`. */
  ownValueAt({ slot }: StatePlace): unknown {
    if (slot < 0) return splitUp
    const position = slot * this.times + this.plus
    this.recorder.recordRead(position)
    return this.catalogue.valueOf(slot, this.recorder.row[position] ?? 0)
  }

  /**
   * Like `ownValueAt`, for a guard or a property. While a query bypasses its memo, an array is replaced by a copy that
   * is not frozen, which is faster to read.
   */
  visibleValueAt(place: StatePlace): unknown {
    const value = this.ownValueAt(place)
    const { copies } = this.recorder
    return copies !== undefined && Array.isArray(value) ? copies.of(place, value) : value
  }

  /** The plain, frozen value of a place with all its parts, or `absent`. */
  valueAt(place: StatePlace, build = newValueBuilder()): unknown {
    return build(place, (part) => {
      if (part.split !== 0) this.listNames(part)
      if (part.split === byItem) part.wasReadWhole = true
      return this.ownValueAt(part)
    })
  }

  /** Undefined where a shape has no such part. */
  childOf(place: StatePlace, name: string): StatePlace | undefined {
    return place.children.get(name) ?? (typeof place.split === "number" ? this.catalogue.child(place, name) : undefined)
  }

  /** The names of all children so far, also of those that are absent in this state. */
  listNames(place: StatePlace): readonly string[] {
    if (typeof place.split === "number") this.recorder.listed.add(place)
    return place.names
  }
}
