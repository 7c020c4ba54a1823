// Runs a model's effect on a row instead of a plain state. The effect gets a draft whose parts are built from the row
// as it reads them. The result is the list of components that it wrote, with the numbers of their new values, which a
// memo can apply to any row that agrees in the components that were read.

import type { Draft } from "immer"
import { notARecordError } from "../check-model.ts"
import { isObject } from "../data.ts"
import { assignment } from "../draft/assignment.ts"
import { backingKey, backingOf, checkOpen, DraftNode, type DraftStandIn } from "../draft/draft-node.ts"
import { finish, finishValue } from "../draft/finish.ts"
import { immerState, immerStateOf } from "../draft/immer-state.ts"
import { partsOf } from "../splits/split.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { ItemsDraft } from "./item-views.ts"
import { absent, type StatePlace, splitUp } from "./place.ts"
import type { ReadRecorder } from "./read-recorder.ts"
import { oneState, RowReader } from "./row-reader.ts"
import { draftAt, SplitDraft, thaw } from "./split-draft.ts"

/** Pairs of a component and the number of its new value. */
export type RowWrites = readonly number[]

/** Runs effects on the row that the recorder holds, and returns what they write. */
export interface EffectRunner<S> {
  /** The recorder notes what the effect reads. A component that is replaced without being read does not count as read. */
  run(effect: (draft: Draft<S>) => void): RowWrites
}

/** A top-level key of the state. `value` is its draft, or what was assigned to it, in the run `scope`. */
interface TouchedKey {
  readonly place: StatePlace
  value: unknown
  scope: object | null
  /** The last run that has read it. */
  readIn: object | null
}

/** Drafts are made when the effect reads them, so the cost depends on what an effect touches and not on the size of the state. */
export function newEffectRunner<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
): EffectRunner<S> {
  const reader = new RowReader(catalogue, recorder, oneState)
  let scope = { isOpen: false }
  let touched: TouchedKey[] = []
  let writes: number[] = []

  /** Keeps the value of a key for the rest of this run. At its end, `write` looks for changes in these keys only. */
  function touch(key: TouchedKey, value: unknown): unknown {
    if (key.scope !== scope) touched.push(key)
    key.scope = scope
    key.value = value
    return value
  }

  /** The draft of the whole state. All runs share it, and its accessors use the present `scope`. */
  const root = {}
  for (const [name, place] of catalogue.top) {
    const key: TouchedKey = { place, value: undefined, scope: null, readIn: null }
    Object.defineProperty(root, name, {
      enumerable: true,
      get: () => {
        checkOpen(scope)
        // The effect may have assigned a frozen value to this key. `thaw` makes a draft of that, so that the effect can change it.
        if (key.scope === scope) return touch(key, thaw(scope, key.value))
        const value = draftAt(reader, scope, place)
        key.readIn = scope
        return isObject(value) ? touch(key, value) : value
      },
      set: (value: unknown) => {
        checkOpen(scope)
        assignment.last = value
        // An effect that returns the next state assigns all keys, and most as they were.
        if (key.readIn === scope && key.scope !== scope && reader.ownValueAt(place) === value) return
        touch(key, value)
        assignment.hasChanged = true
      },
    })
  }
  const before = () =>
    Object.freeze(Object.fromEntries(Array.from(catalogue.top, ([key, place]) => [key, reader.valueAt(place)])))
  const standIn: DraftStandIn = { valueBefore: before, valueAfter: () => ({ ...root }) }
  // Writable, because an object with nothing to write counts as frozen, and frozen objects are no drafts.
  Object.defineProperty(root, backingKey, { value: standIn, writable: true })
  Object.defineProperty(root, immerState, { get: () => immerStateOf(root) })
  const lendRoot = recorder.lender.lending(Object.seal(root), "a draft")

  /** Writes what the effect has left at a place. Of a draft that is still at its own place, only the changes count. */
  function write(place: StatePlace, value: unknown): void {
    const backing = isObject(value) ? backingOf(value) : undefined
    if (backing instanceof DraftNode) {
      // The draft of a whole component has no parent, and its `name` is the slot from which it was read.
      const isUnchanged = !backing.isModified && backing.parent === null && backing.name === place.slot
      if (isUnchanged) return
      if (place.split === 0) writes.push(place.slot, catalogue.numberOf(place.slot, finish(backing)))
      else replace(place, finish(backing))
    } else if (backing instanceof ItemsDraft) {
      if (backing.place !== place || backing.whole !== null) replace(place, finishValue(value as object, undefined))
      else for (const [item, count] of backing.changes) write(item, count)
    } else if (backing instanceof SplitDraft && backing.place === place && backing.whole === null)
      for (const [name, part] of backing.parts) write(place.children.get(name) as StatePlace, part)
    else replace(place, backing === undefined ? value : backing.valueAfter())
  }

  /** Writes a whole new value to a place and all its children. Children that the value lacks become `absent`. */
  function replace(place: StatePlace, value: unknown): void {
    const { slot, split } = place
    const parts = partsOf(split, value)
    if (slot < 0 && parts === undefined)
      throw notARecordError(catalogue.model.name, place.name, catalogue.model.components?.[place.name as keyof S])
    const own = parts === undefined ? value : splitUp
    if (slot >= 0) writes.push(slot, catalogue.numberOf(slot, isObject(own) ? finishValue(own, undefined) : own))
    if (split === 0) return
    const isOpen = typeof split === "number"
    if (isOpen) for (const name in parts) catalogue.child(place, name)
    for (const name of reader.listNames(place)) {
      const isThere = parts !== undefined && (!isOpen || Object.hasOwn(parts, name))
      write(place.children.get(name) as StatePlace, isThere ? parts[name] : absent)
    }
  }

  function run(effect: (draft: Draft<S>) => void): RowWrites {
    scope = { isOpen: true }
    touched = []
    writes = []
    try {
      effect(lendRoot() as Draft<S>)
      for (const { place, value } of touched) write(place, value)
      return writes
    } finally {
      scope.isOpen = false
    }
  }

  return { run }
}
