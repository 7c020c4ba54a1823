import type { ComponentCatalogue } from "./catalogue.ts"
import { absent, type StatePlace, splitUp } from "./place.ts"

/** The last record that was built for a key, and the numbers from which it was built. */
interface LastRecord {
  /** How many components the catalogue had then. */
  readonly components: number
  readonly slots: readonly number[]
  readonly numbers: readonly number[]
  readonly record: Readonly<Record<string, unknown>>
}

/**
 * Builds the plain, frozen value of one key of a row. If nothing in it has changed since the last call, it returns the
 * same object.
 */
function newKeyValues<S extends object>(
  catalogue: ComponentCatalogue<S>,
): (place: StatePlace, row: Int32Array) => unknown {
  const known = new Map<StatePlace, LastRecord>()

  function at({ slot }: StatePlace, row: Int32Array): unknown {
    return catalogue.valueOf(slot, row[slot] ?? 0)
  }

  function keyOf(place: StatePlace, row: Int32Array): unknown {
    if (place.levels === 0) return at(place, row)
    const last = known.get(place)
    const slots = last?.components === catalogue.slots.length ? last.slots : slotsBelow(place)
    if (last?.slots === slots && isSame(last, row)) return last.record
    const made: LastRecord = {
      components: catalogue.slots.length,
      slots,
      numbers: slots.map((slot) => row[slot] ?? 0),
      record: recordOf(place, row),
    }
    known.set(place, made)
    return made.record
  }

  function recordOf(place: StatePlace, row: Int32Array): Readonly<Record<string, unknown>> {
    const record: Record<string, unknown> = {}
    for (const name of place.names) {
      const child = place.children.get(name) as StatePlace
      const value = at(child, row)
      if (value !== absent) record[name] = value === splitUp ? recordOf(child, row) : value
    }
    return Object.freeze(record)
  }

  return keyOf
}

function isSame({ slots, numbers }: LastRecord, row: Int32Array): boolean {
  for (let at = 0; at < slots.length; at += 1) if ((row[slots[at] as number] ?? 0) !== numbers[at]) return false
  return true
}

/** Converts rows to plain, frozen states. */
export function newStateOf<S extends object>(catalogue: ComponentCatalogue<S>): (row: Int32Array) => S {
  const keyOf = newKeyValues(catalogue)
  return (row) => {
    const state: Record<string, unknown> = {}
    for (const [key, place] of catalogue.top) state[key] = keyOf(place, row)
    return Object.freeze(state) as S
  }
}

function slotsBelow(place: StatePlace): number[] {
  return [...place.children.values()].flatMap((child) => [child.slot, ...slotsBelow(child)])
}
