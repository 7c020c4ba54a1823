import type { ComponentCatalogue } from "./catalogue.ts"
import { absent, type StatePlace, splitUp } from "./place.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { newSplitRecord, type WriteTraps } from "./split-record.ts"

/** Where the components of a state are in a row: slot × `times` + `plus`. Some rows hold two states. */
export interface RowPositions {
  readonly times: number
  readonly plus: number
}

/** In a row that holds one state, the position of a component is its slot. */
export const oneState = { times: 1, plus: 0 } as const satisfies RowPositions

/**
 * The read-only state that guards and properties see: plain data that records which components are read. It is built once
 * and always shows the row that the recorder holds.
 */
export function newRowView<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  positions: RowPositions,
): Readonly<S> {
  const state = {} as S
  for (const [key, place] of catalogue.top) {
    const record = place.levels > 0 ? newReadonlyRecord(catalogue, recorder, positions, place) : undefined
    const get = (): unknown => record ?? valueAt(catalogue, recorder, positions, place)
    Object.defineProperty(state, key, { enumerable: true, get })
  }
  return Object.freeze(state)
}

function valueAt<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  positions: RowPositions,
  { slot }: StatePlace,
): unknown {
  const position = slot * positions.times + positions.plus
  recorder.recordRead(position)
  return catalogue.valueOf(slot, recorder.row[position] ?? 0)
}

function newReadonlyRecord<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  positions: RowPositions,
  place: StatePlace,
): Readonly<Record<string, unknown>> {
  const records = new Map<StatePlace, object>()

  function partOf(name: string, child: StatePlace = catalogue.child(place, name)): unknown {
    const value = valueAt(catalogue, recorder, positions, child)
    if (value === absent) return undefined
    if (value !== splitUp) return value
    const known = records.get(child)
    if (known !== undefined) return known
    const record = newReadonlyRecord(catalogue, recorder, positions, child)
    records.set(child, record)
    return record
  }

  const isThere = (name: string): boolean =>
    valueAt(catalogue, recorder, positions, catalogue.child(place, name)) !== absent

  const writeTraps: WriteTraps = {
    set: (_target, name) => refuse(place, name),
    deleteProperty: (_target, name) => refuse(place, name),
    defineProperty: (_target, name) => refuse(place, name),
  }
  return newSplitRecord(place, recorder, { isThere, partOf }, writeTraps, null)
}

function refuse({ name }: StatePlace, part: string | symbol): never {
  throw new TypeError(`${name}.${String(part)} is changed outside an effect`)
}
