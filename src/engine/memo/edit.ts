import { isObject } from "../data.ts"
import { checkOpen, DraftNode, type DraftScope } from "../draft/draft-node.ts"
import { finish, finishValue } from "../draft/finish.ts"
import { draftOf } from "../draft/proxy.ts"
import type { ComponentCatalogue } from "./catalogue.ts"
import { absent, partIn, partsOf, type StatePlace, splitUp } from "./place.ts"
import { PlaceMap } from "./place-map.ts"
import type { ReadRecorder } from "./read-recorder.ts"

type Parts = Record<string, unknown>

/** Pairs of a component and the number of its new value. */
export type RowWrites = readonly number[]

/**
 * Tracks one run of an effect: which components it received as drafts, and which parts of the state it replaced as a
 * whole.
 */
export interface EffectEdit {
  readonly catalogue: Pick<ComponentCatalogue<object>, "child">
  readonly recorder: ReadRecorder
  /** Starts a run. Its drafts can be used while the scope is open. */
  begin(scope: DraftScope): void
  /** Finishes the drafts, and returns what the effect has written. */
  end(): RowWrites
  /** The value of a component. Counts as a read. */
  valueAt(place: StatePlace): unknown
  /** The value of a component as a draft. Counts as a read. */
  draftAt(place: StatePlace): unknown
  /** Replaces a part of the state as a whole. `absent` removes it. */
  overwrite(place: StatePlace, value: unknown): void
  /** Whether a part was replaced, by itself or with something that contains it. */
  isOverwritten(place: StatePlace): boolean
  /** The new value of a part that was replaced, or `absent`. */
  newValueAt(place: StatePlace): unknown
  /**
   * The record through which the effect sees a part of the state that splits. After the part was replaced, this is a
   * new record.
   */
  recordAt(place: StatePlace): Parts
  /** The value of a part before the effect. Counts as a read. */
  valueBefore(place: StatePlace): unknown
  /** The final value of a record that the effect has stored somewhere else. */
  valueOfRecord(part: Parts, place: StatePlace): unknown
  /** The value that a record keeps since its part of the state was replaced. Fails where this effect never received it. */
  detachedValue(part: Parts, place: StatePlace): Parts | undefined
}

export function newEdit<S extends object>(
  catalogue: ComponentCatalogue<S>,
  recorder: ReadRecorder,
  newPart: (edit: EffectEdit, place: StatePlace) => Parts,
): EffectEdit {
  const behind = new WeakMap<object, StatePlace>()
  const parts = new PlaceMap<Parts>()
  /** The parts whose records this effect has received. */
  const handedOut = new PlaceMap<true>()
  /** By record: the value that it keeps after its part was replaced. */
  const detached = new Map<Parts, Parts>()
  /**
   * The parts that were replaced as a whole, with their new values. Where one contains another, only the outer one is
   * here.
   */
  const assigned = new PlaceMap<unknown>()
  const overwritten = new PlaceMap<true>()
  const drafts = new PlaceMap<DraftNode>()
  let scope: DraftScope = { isOpen: false }

  function valueAt({ slot }: StatePlace): unknown {
    recorder.recordRead(slot)
    return catalogue.valueOf(slot, recorder.row[slot] ?? 0)
  }

  function draftAt(place: StatePlace): unknown {
    const value = valueAt(place)
    if (!isObject(value)) return value
    if (!drafts.has(place)) drafts.set(place, new DraftNode(scope, value, null))
    return draftOf(drafts.get(place) as DraftNode)
  }

  function detachedValue(part: Parts, place: StatePlace): Parts | undefined {
    const before = detached.size === 0 ? undefined : detached.get(part)
    if (before === undefined) checkOpen({ isOpen: scope.isOpen && handedOut.has(place) })
    return before
  }

  /** Marks a part and everything below it as replaced. */
  function markOverwritten(place: StatePlace, value: unknown): void {
    overwritten.set(place, true)
    if (place.levels === 0) return
    const parts = partsOf(place, value)
    recorder.listed.add(place)
    for (const name of Object.keys(parts ?? {})) catalogue.child(place, name)
    for (const [name, child] of place.children) {
      assigned.delete(child)
      markOverwritten(child, parts?.[name])
    }
  }

  /** Whether a part was replaced. A part that first appears after the part above it was replaced counts too. */
  function isOverwritten(place: StatePlace): boolean {
    if (overwritten.has(place)) return true
    if (place.parent === null || !isOverwritten(place.parent)) return false
    markOverwritten(place, newValueAt(place))
    return true
  }

  function newValueAt(place: StatePlace): unknown {
    const { parent, path } = place
    if (assigned.has(place) || parent === null) return assigned.get(place)
    return partIn(newValueAt(parent), path.at(-1) as string)
  }

  function recordAt(place: StatePlace): Parts {
    handedOut.set(place, true)
    const known = parts.get(place)
    if (known !== undefined) return known
    const part = newPart(edit, place)
    parts.set(place, part)
    behind.set(part, place)
    return part
  }

  /**
   * Before a part is replaced: lets the records of this part and below keep their present values, as the effect may
   * still use them.
   */
  function detachRecords(place: StatePlace): void {
    if (place.levels === 0 || !isHandedOut(place)) return
    const record = isOverwritten(place) ? newValueAt(place) : gather(place)
    if (isObject(record)) detach(place, record as Parts)
  }

  const isHandedOut = (place: StatePlace): boolean =>
    handedOut.has(place) || [...place.children.values()].some(isHandedOut)

  function detach(place: StatePlace, record: Parts): void {
    const part = parts.get(place)
    if (part !== undefined && handedOut.delete(place)) {
      detached.set(part, record)
      parts.delete(place)
    }
    for (const [name, child] of place.children) if (isHandedOut(child)) detach(child, (record[name] ?? {}) as Parts)
  }

  function overwrite(place: StatePlace, value: unknown): void {
    const { parent, path } = place
    const kept = resolveRecord(value)
    detachRecords(place)
    if (parent === null || !isOverwritten(parent)) assigned.set(place, kept)
    else if (kept === absent) delete (newValueAt(parent) as Parts)[path.at(-1) as string]
    else (newValueAt(parent) as Parts)[path.at(-1) as string] = kept
    markOverwritten(place, kept === absent ? undefined : kept)
  }

  /**
   * The value to store when one of our records is assigned somewhere else. From then on both places share it. This
   * reads the whole record.
   */
  function resolveRecord(value: unknown): unknown {
    const place = isObject(value) ? behind.get(value) : undefined
    if (place === undefined) return value
    const old = detachedValue(value as Parts, place)
    if (old !== undefined) return old
    if (isOverwritten(place)) return newValueAt(place)
    const record = gather(place)
    assigned.set(place, record)
    markOverwritten(place, record)
    return record
  }

  function gather(place: StatePlace): Parts {
    const record: Parts = {}
    recorder.listed.add(place)
    for (const name of place.names) {
      const child = place.children.get(name) as StatePlace
      const value = isOverwritten(child) ? newValueAt(child) : draftAt(child)
      if (value !== absent) record[name] = value === splitUp ? gather(child) : value
    }
    return record
  }

  function valueBefore(place: StatePlace): unknown {
    const value = place.slot < 0 ? splitUp : valueAt(place)
    if (value !== splitUp) return value === absent ? undefined : value
    recorder.listed.add(place)
    const parts = place.names.map((name) => [name, valueBefore(place.children.get(name) as StatePlace)] as const)
    return Object.freeze(Object.fromEntries(parts.filter(([, part]) => part !== undefined)))
  }

  /** Only components that were replaced, or read and then changed, can differ. */
  function end(): RowWrites {
    for (const place of assigned.places()) {
      const value = assigned.get(place)
      if (!isObject(value)) continue
      assigned.set(place, finishValue(value, undefined))
      markOverwritten(place, assigned.get(place))
    }
    const writes: number[] = []
    for (const place of overwritten.places()) {
      const value = newValueAt(place)
      const kept = partsOf(place, value) === undefined ? value : splitUp
      if (place.slot >= 0) writes.push(place.slot, catalogue.numberOf(place.slot, kept))
    }
    for (const place of drafts.places()) {
      const node = drafts.get(place) as DraftNode
      if (node.isModified && !overwritten.has(place))
        writes.push(place.slot, catalogue.numberOf(place.slot, finish(node)))
    }
    return writes
  }

  const edit: EffectEdit = {
    catalogue,
    recorder,
    begin(opened) {
      scope = opened
      for (const map of [assigned, handedOut, overwritten, drafts]) map.clear()
      if (detached.size > 0) detached.clear()
    },
    end,
    valueAt,
    valueBefore,
    draftAt,
    overwrite,
    isOverwritten,
    newValueAt,
    recordAt,
    valueOfRecord: (part, place) =>
      detachedValue(part, place) ?? (isOverwritten(place) ? newValueAt(place) : gather(place)),
    detachedValue,
  }
  return edit
}
