// Checks properties in the kernel, by looking up blocks of states in the memos of the properties. An answer means that
// a property is violated or a goal is reached, and the earliest state with that answer is reported to TypeScript.
//
// A step property reads two states. Its columns (`space.both`) are the number of the step, and then each component
// twice: before the step, and after it.

import { blockStates } from "../sizes"
import { columnAt, copyColumn, fillColumn, firstStates, laneOf, scatter, unpackColumns } from "./block"
import { report } from "./host"
import { Item, itemBytes, lookUp } from "./lookup"
import { rowOf, Successor } from "./successor"
import { Transition, Workspace, writesOf } from "./workspace"

/** Checks the invariants on the new states, which are given as a list of the addresses of successors. */
export function judge(space: Workspace, list: usize, listEnd: usize): void {
  const memo = space.stateJudge
  const bytes = space.layout.bytes
  for (let fresh = list; fresh < listEnd; fresh += blockStates * 4) {
    const count = min(blockStates, i32((listEnd - fresh) >> 2))
    for (let lane = 0; lane < count << 2; lane += 4)
      scatter(space.packed, lane, rowOf(load<Successor>(fresh + lane)), bytes)
    unpackColumns(space.layout, space.packed, space.columns)
    const end = lookUp(memo, space.columns, firstStates(count), space.row, space.rowBytes)
    for (let item = memo.answers; item < end; item += itemBytes) {
      const earliest = load<Successor>(fresh + laneOf(changetype<Item>(item).states))
      report(memo.id, i32(changetype<Item>(item).word), earliest.parent, earliest.ordinal)
    }
  }
}

/** The column of a component after the step. Slot s is at position 2s + 2, which in bytes is twice its offset plus 8. */
function columnAfter(space: Workspace, offset: usize): usize {
  return columnAt(space.both, offset * 2 + 8)
}

/** Prepares `judgeStep` for a block. */
export function showBefore(space: Workspace): void {
  for (let used = space.layout.used; used < space.layout.usedEnd; used += 4) {
    const offset = load<usize>(used)
    copyColumn(columnAt(space.both, offset * 2 + 4), columnAt(space.columns, offset))
    copyColumn(columnAfter(space, offset), columnAt(space.columns, offset))
  }
}

/** Judges a transition from some states of the block that begins with the state `first`. */
export function judgeStep(space: Workspace, transition: Transition, states: u64, first: i32): void {
  const memo = space.stepJudge
  fillColumn(space.both, transition.step)
  for (let at = writesOf(transition); at < transition.end; at += 8)
    fillColumn(columnAfter(space, load<usize>(at)), load<u32>(at, 4))
  const end = lookUp(memo, space.both, states, space.stepRow, space.rowBytes * 2 + 4)
  for (let item = memo.answers; item < end; item += itemBytes) {
    const lane = laneOf(changetype<Item>(item).states)
    report(memo.id, i32(changetype<Item>(item).word), first + i32(lane >> 2), load<i32>(space.ordinals + lane))
  }
  for (let at = writesOf(transition); at < transition.end; at += 8)
    copyColumn(columnAfter(space, load<usize>(at)), columnAt(space.columns, load<usize>(at)))
}
