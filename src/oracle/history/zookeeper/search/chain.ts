// A doubly linked list for the steps that the ZooKeeper search has yet to place. Removing an item goes through the undo
// trail (trail.ts), so backtracking puts it back.

import type { UndoTrail } from "./trail.ts"

/** A list from which any item can be taken at once, and put back by a trail. */
export interface UndoableList<T> {
  next: UndoableListLink<T> | undefined
  /** Only for building it. */
  last: UndoableListLink<T> | undefined
}

export interface UndoableListLink<T> {
  readonly item: T
  previous: { next: UndoableListLink<T> | undefined }
  next: UndoableListLink<T> | undefined
}

export const newChain = <T>(): UndoableList<T> => ({ next: undefined, last: undefined })

export function append<T>(chain: UndoableList<T>, item: T): UndoableListLink<T> {
  const link = { item, previous: chain.last ?? chain, next: undefined }
  link.previous.next = link
  chain.last = link
  return link
}

export function unlink<T>(trail: UndoTrail, { previous, next }: UndoableListLink<T>): void {
  trail.set(previous, "next", next)
  if (next !== undefined) trail.set(next, "previous", previous)
}
