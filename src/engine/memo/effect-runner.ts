import type { Draft } from "immer"
import { assignment } from "../draft/assignment.ts"
import { backingKey, checkOpen, type DraftStandIn } from "../draft/draft-node.ts"
import { immerState, immerStateOf } from "../draft/immer-state.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { type EffectEdit, newEdit, type RowWrites } from "./edit.ts"
import { absent, partsOf, type StatePlace, splitUp } from "./place.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { newSplitRecord, type WriteTraps } from "./split-record.ts"

/** Runs effects on the row that the recorder holds, and returns what they write. */
export interface EffectRunner<S> {
  /** The recorder notes what the effect reads. A component that is replaced without being read does not count as read. */
  run(effect: (draft: Draft<S>) => void): RowWrites
}

/**
 * For the state and its records that split, the effect receives records of our own, which record what it reads and replaces.
 * The components in them are ordinary drafts. They are made when the effect reads them, so the cost depends on what an
 * effect touches and not on the size of the state.
 */
export function newEffectRunner<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
): EffectRunner<S> {
  let scope = { isOpen: false }
  const edit = newEdit(catalogue, recorder, newEditableRecord)
  const root = {}
  for (const [key, place] of catalogue.top) {
    Object.defineProperty(root, key, {
      enumerable: true,
      get: () => {
        checkOpen(scope)
        if (place.levels > 0) return edit.recordAt(place)
        return edit.isOverwritten(place) ? edit.newValueAt(place) : edit.draftAt(place)
      },
      set: (value: unknown) => {
        checkOpen(scope)
        assignment.last = value
        edit.overwrite(place, value)
      },
    })
  }
  const before = () =>
    Object.freeze(Object.fromEntries(Array.from(catalogue.top, ([key, place]) => [key, edit.valueBefore(place)])))
  const standIn: DraftStandIn = { valueBefore: before, valueAfter: () => ({ ...root }) }
  // Writable, because an object with nothing to write counts as frozen, and frozen objects are no drafts.
  Object.defineProperty(root, backingKey, { value: standIn, writable: true })
  Object.defineProperty(root, immerState, { get: () => immerStateOf(root) })
  Object.seal(root)

  function run(effect: (draft: Draft<S>) => void): RowWrites {
    scope = { isOpen: true }
    edit.begin(scope)
    try {
      effect(root as Draft<S>)
      return edit.end()
    } finally {
      scope.isOpen = false
    }
  }

  return { run }
}

type Parts = Record<string, unknown>

/**
 * A record that splits into components, as an effect sees it. Reads and writes go to `edit`, until the record's part of
 * the state is replaced as a whole. Then the record keeps the value that it had before.
 */
function newEditableRecord(edit: EffectEdit, place: StatePlace): Parts {
  const { catalogue, recorder } = edit

  function isThere(name: string): boolean {
    const before = edit.detachedValue(part, place)
    if (before !== undefined) return Object.hasOwn(before, name)
    const child = catalogue.child(place, name)
    return (edit.isOverwritten(child) ? edit.newValueAt(child) : edit.valueAt(child)) !== absent
  }

  function partOf(name: string, known?: StatePlace): unknown {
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
