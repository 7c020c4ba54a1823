// Turns a draft into the next state after its effect has run. It replaces nested drafts by their values, and freezes
// all that is new. Unchanged parts are shared with the old state, so the cost depends on the change and not on the
// state.

import { deepFreeze, isObject } from "../data.ts"
import { largeRecordMin, noteWrites } from "../large-records.ts"
import { backingOf, DraftNode, type DraftParts } from "./draft-node.ts"

/**
 * An assigned value that is frozen may have parts that are not. So many levels of it are checked each time, which is quicker than
 * remembering the result. Deeper parts go to `deepFreeze`, which remembers.
 */
const levelsChecked = 4

/** Large records are remembered at any level, because each server of a cluster is often assigned the same one. */
const checkedRecords = new WeakSet<object>()

/** The frozen value of a draft after the effect. Without changes, this is the original object. */
export function finish(node: DraftNode): DraftParts {
  if (!node.isModified) return node.base
  const copy = node.writable()
  if (node.isFinished) return copy
  node.isFinished = true
  if (Array.isArray(copy)) finishParts(copy, node.base)
  else {
    for (let part = node.lastPart; part !== null; part = part.previous)
      if (part.isModified && part.name !== null) {
        copy[part.name] = finish(part)
        node.written?.push(part.name as string)
      }
    if (node.written !== null) noteWrites(node.base, copy, node.written)
    if (node.assigned !== null) for (const name of node.assigned) finishPart(copy, name, copy[name], node.base[name])
  }
  return Object.freeze(copy)
}

/** `old` was in the same place before the effect. Parts that the value shares with it need no work. */
function finishPart(parts: DraftParts, name: PropertyKey, value: unknown, old: unknown): void {
  if (value === old || !isObject(value)) return
  const finished = finishValue(value, old)
  if (finished !== value) parts[name] = finished
}

/** An assigned value can be a draft or a stand-in, or contain drafts, or be frozen already. */
export function finishValue(value: object, old: unknown): unknown {
  const found = backingOf(value)
  if (found instanceof DraftNode) return finish(found)
  if (found !== undefined) {
    const after = found.valueAfter()
    return isObject(after) ? finishValue(after, old) : after
  }
  if (!Object.isFrozen(value)) {
    finishParts(value as DraftParts, old)
    return Object.freeze(value)
  }
  freezeParts(value as DraftParts, old, levelsChecked)
  return value
}

const partOf = (old: unknown, name: PropertyKey): unknown => (isObject(old) ? (old as DraftParts)[name] : undefined)
/**
 * Finishes the new items of an array. An item that the old array has at the same index needs no work, and neither does one that an
 * insertion or a removal has moved by one index.
 */
function finishItems(items: DraftParts & unknown[], old: unknown): void {
  const before = Array.isArray(old) ? [...old] : []
  for (let index = 0; index < items.length; index += 1) {
    const item = items[index]
    if (item === before[index] || (index > 0 && item === before[index - 1]) || item === before[index + 1]) continue
    finishPart(items, index, item, before[index])
  }
}

const itemOf = (old: unknown, index: number): unknown => (Array.isArray(old) && index < old.length ? old[index] : null)

function finishParts(parts: DraftParts, old: unknown): void {
  if (Array.isArray(parts)) finishItems(parts, old)
  else for (const name in parts) if (isObject(parts[name])) finishPart(parts, name, parts[name], partOf(old, name))
}

/** The author of a model may have frozen an object without its parts. */
function freezeParts(parts: DraftParts, old: unknown, levels: number): void {
  if (Array.isArray(parts))
    for (let index = 0; index < parts.length; index += 1) freezePart(parts[index], itemOf(old, index), levels)
  else if (!checkedRecords.has(parts)) {
    let count = 0
    for (const name in parts) {
      count += 1
      if (isObject(parts[name])) freezePart(parts[name], partOf(old, name), levels)
    }
    if (count >= largeRecordMin) checkedRecords.add(parts)
  }
}

function freezePart(value: unknown, old: unknown, levels: number): void {
  if (value === old || !isObject(value)) return
  if (levels > 1 && Object.isFrozen(value)) freezeParts(value as DraftParts, old, levels - 1)
  else deepFreeze(value)
}
