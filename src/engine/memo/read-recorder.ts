// The link between a memo and the views that a model's code reads. The memo calls `begin` with a row, the views report
// each component that the code touches, and the memo then uses that list as the key of the result.

import { keptViewError, ViewLender } from "../view-lender.ts"
import type { ArrayCopies } from "./array-copies.ts"
import type { StatePlace } from "./place.ts"

/** Records which components of a row are read, in the order in which they are first read. */
export interface ReadRecorder {
  /** The row that is being read. */
  row: Int32Array
  /** The positions read so far. */
  read: number[]
  /** The places whose names were listed. A component that is added there later would have been read too. */
  readonly listed: Set<StatePlace>
  /** Set while a query runs without the memo. */
  copies: ArrayCopies | undefined
  readonly lender: ViewLender
  /** Counts the calls of `begin`. */
  recording: number
  /** Starts recording. The row can be read until `end`. */
  begin(row: Int32Array): void
  end(): void
  recordRead(position: number): void
}

export function newReadRecorder(lender = new ViewLender(false)): ReadRecorder {
  const listed = new Set<StatePlace>()
  /** By position: the last recording in which it was read. */
  const seen: number[] = []
  let isOpen = false
  const recorder: ReadRecorder = {
    row: new Int32Array(0),
    read: [],
    listed,
    copies: undefined,
    lender,
    recording: 0,
    begin(row) {
      recorder.row = row
      recorder.read = []
      if (listed.size > 0) listed.clear()
      recorder.recording += 1
      isOpen = true
    },
    end() {
      isOpen = false
    },
    recordRead(position) {
      if (!isOpen) throw keptViewError("a state")
      if (seen[position] === recorder.recording) return
      seen[position] = recorder.recording
      recorder.read.push(position)
    },
  }
  return recorder
}
