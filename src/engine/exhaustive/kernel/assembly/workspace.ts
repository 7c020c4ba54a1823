// The records through which TypeScript passes buffers and transitions to the kernel. An `@unmanaged` class is a plain
// struct at an address. TypeScript writes its fields by position, so a change of their order must be made there too.

import { Group } from "./canon"
import { Memo } from "./lookup"
import { Layout } from "./rows"

/** What one thread works with. ../kernel.ts writes this record. */
@unmanaged
export class Workspace {
  /** After `expand`: where the successors end, why it has stopped early, and the transitions of the state that did not fit. */
  written: usize
  obstacle: i32
  outDegree: i32
  /** Of a row with all components that are known. */
  rowBytes: usize
  layout: Layout
  /** Single rows: of a state, and of a step with both its states. */
  row: usize
  stepRow: usize
  /** The columns of a block: of its packed words, and of its components. */
  packed: usize
  columns: usize
  /** The columns of a step, and of the components before and after it in turns, as in memo/checkers.ts. 0 without such properties. */
  both: usize
  /** By state of the block: the address of its row, its hash, the address of its first successor, and how many it has so far. */
  parents: usize
  hashes: usize
  successors: usize
  ordinals: usize
  /** Room for two words for each component. */
  spare: usize
  /** The bits of a packed row that a transition flips, in vectors from the end of the row. */
  flips: usize
  /** By query of the transitions: a list of its answers. */
  byQuery: usize
  queries: i32
  /** 0 without symmetry. */
  group: Group
  transitions: Memo
  stateJudge: Memo
  stepJudge: Memo
  /** Has an answer for the states outside the model's constraint. 0 without one. */
  constraint: Memo
}

/** The transitions of one query follow this record. ../mirror.ts writes both. */
@unmanaged
export class Answer {
  query: i32
  transitions: i32
}

/** The writes follow this record. Each has the offset of a component in a row, and the number of its new value. */
@unmanaged
export class Transition {
  action: u32
  step: u32
  /** Where the writes end, and the next transition of the answer begins. */
  end: usize
}

export function writesOf(transition: Transition): usize {
  return changetype<usize>(transition) + offsetof<Transition>()
}
