import type { Draft } from "immer"
import { assignment } from "../draft/assignment.ts"
import { backingKey, checkOpen, type StandIn } from "../draft/draft-node.ts"
import { immerState, immerStateOf } from "../draft/immer-state.ts"
import type { Catalogue } from "./catalogue.ts"
import { newEdit, type Writes } from "./edit.ts"
import { newEditableRecord } from "./editable-record.ts"
import type { ReadRecorder } from "./read-recorder.ts"

/** Runs effects on the row that the recorder holds, and returns what they write. */
export interface EffectRunner<S> {
  /** The recorder notes what the effect reads. A component that is replaced without being read does not count as read. */
  run(effect: (draft: Draft<S>) => void): Writes
}

/**
 * For the state and its records that split, the effect receives records of our own, which record what it reads and replaces.
 * The components in them are ordinary drafts. They are made when the effect reads them, so the cost depends on what an
 * effect touches and not on the size of the state.
 */
export function newEffectRunner<S extends object>(catalogue: Catalogue<S>, recorder: ReadRecorder): EffectRunner<S> {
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
  const standIn: StandIn = { valueBefore: before, valueAfter: () => ({ ...root }) }
  // Writable, because an object with nothing to write counts as frozen, and frozen objects are no drafts.
  Object.defineProperty(root, backingKey, { value: standIn, writable: true })
  Object.defineProperty(root, immerState, { get: () => immerStateOf(root) })
  Object.seal(root)

  function run(effect: (draft: Draft<S>) => void): Writes {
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
