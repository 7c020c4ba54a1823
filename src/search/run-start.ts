// Where a run begins. Most runs begin in the initial state. A run from the corpus begins in a state of an earlier run,
// its parent. The steps of the parent up to that state are the run's prefix.

import type { RunFocus, Step } from "../engine/index.ts"
import type { RunPath } from "../engine/walk.ts"
import type { RuleObservation } from "./coverage/probe.ts"

export type RunStart =
  | { readonly from: "initial" }
  /** The run takes some steps of a stored trace, with other events between them. */
  | { readonly from: "trace"; readonly steps: readonly Step[] }
  | ({ readonly from: "corpus"; readonly prefixLength: number } & AfterPrefix)

export type AfterPrefix =
  | { readonly next: "continue" }
  /** The prefix is cut after the last step in which the changed rule made a difference, and a fault follows at once. */
  | { readonly next: "fault" }
  /** The run inserts a few events, and then repeats these later steps of its parent. */
  | { readonly next: "insert"; readonly steps: readonly Step[] }

/** Steps with their states, and what the changed rules decided on the way. */
export interface ObservedPath {
  readonly path: RunPath<object>
  readonly observations: readonly RuleObservation[]
}

export const prefixLengthOf = (start: RunStart): number => (start.from === "corpus" ? start.prefixLength : 0)

/** The part of its parent that a run begins with. The path is a copy, so the run can extend it. */
export function restorePrefix({ path, observations }: ObservedPath, start: RunStart): ObservedPath {
  const planned = prefixLengthOf(start)
  const difference = observations.findLast(({ kind, length }) => kind === "difference" && length < planned)
  const end = start.from === "corpus" && start.next === "fault" && difference ? difference.length + 1 : planned
  return {
    path: { steps: path.steps.slice(0, end), states: path.states.slice(0, end + 1) },
    observations: observations.filter(({ length }) => length < end),
  }
}

/** A start in the terms of the engine's generators. */
export function toFocus(start: RunStart): RunFocus {
  if (start.from === "initial") return {}
  if (start.from === "trace") return { opening: start.steps }
  if (start.next === "insert") return { isContinuation: true, opening: start.steps }
  return start.next === "fault" ? { isContinuation: true, beginsWithEvent: true } : { isContinuation: true }
}
