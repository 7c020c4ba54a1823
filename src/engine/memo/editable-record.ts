import { assignment } from "../draft/assignment.ts"
import type { Edit } from "./edit.ts"
import { absent, type Place, partsOf, splitUp } from "./place.ts"
import { newSplitRecord, type WriteTraps } from "./split-record.ts"

type Parts = Record<string, unknown>

/**
 * A record that splits into components, as an effect sees it. Reads and writes go to `edit`, until the record's part of
 * the state is replaced as a whole. Then the record keeps the value that it had before.
 */
export function newEditableRecord(edit: Edit, place: Place): Parts {
  const { catalogue, recorder } = edit

  function isThere(name: string): boolean {
    const before = edit.detachedValue(part, place)
    if (before !== undefined) return Object.hasOwn(before, name)
    const child = catalogue.child(place, name)
    return (edit.isOverwritten(child) ? edit.newValueAt(child) : edit.valueAt(child)) !== absent
  }

  function partOf(name: string, known?: Place): unknown {
    const before = edit.detachedValue(part, place)
    if (before !== undefined) return before[name]
    const child = known ?? catalogue.child(place, name)
    const value = edit.isOverwritten(child) ? edit.newValueAt(child) : edit.draftAt(child)
    if (value === absent) return undefined
    return value !== splitUp && partsOf(child, value) === undefined ? value : edit.recordAt(child)
  }

  function overwrite(name: string | symbol, value: unknown): boolean {
    if (typeof name === "symbol") return false
    const before = edit.detachedValue(part, place)
    if (before === undefined) edit.overwrite(catalogue.child(place, name), value)
    else if (value === absent) delete before[name]
    else before[name] = value
    return true
  }

  const writeTraps: WriteTraps = {
    set: (_target, name, value) => {
      assignment.last = value
      return overwrite(name, value)
    },
    deleteProperty: (_target, name) => overwrite(name, absent),
  }
  const standIn = {
    valueBefore: () => edit.valueBefore(place) as object,
    valueAfter: (): unknown => edit.valueOfRecord(part, place),
  }
  const part = newSplitRecord(place, recorder, { isThere, partOf }, writeTraps, standIn)
  return part
}
