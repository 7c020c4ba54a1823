// The contract between the main loop of the search and its two implementations of the inner loops,
// kernel/kernel-loops.ts and mailbox-loops.ts, with the constants and checks that both use.

import { QuorateError } from "../../../support/errors.ts"
import type { RowModel } from "../../memo/row-model.ts"
import { isTerminal } from "../../property-checker.ts"
import type { Canonicaliser } from "./canon.ts"
import { ordinalBits, type SharedBoard } from "./shared-board.ts"
import type { SharedFacts } from "./shared-facts.ts"
import type { StateStore } from "./store.ts"
import type { ThreadReport } from "./thread-report.ts"

/** States that each thread expands before the search can pause. Several threads take more, so that they wait less often. */
export const sliceStates = (threads: number): number =>
  threads === 1 ? 4_096 : Math.max(4_096, Math.floor(32_768 / threads))
/** The memos take memory too. So with the kernel, a slice ends early after this many runs of the model's code. */
export const sliceEvaluations = 5_000
/** Once in so many states, a thread asks whether the search should stop. */
export const stopCheckInterval = 128

/** The memory of a thread's own objects, which no other thread can measure or free. */
export interface ThreadHeap {
  isNearlyFull(): boolean
  /** Returns whether the heap is still nearly full. */
  collectGarbage(): boolean
}

/** Compares what is memoized for a row with what the model's own code does. */
export interface TransitionVerifier {
  /** Fails with BAD_MODEL, naming the action or the property, where the two differ. */
  verify(row: Int32Array): void
}

export interface ThreadParts<S extends object> {
  readonly rowModel: RowModel<S>
  readonly board: SharedBoard
  /** The number of this thread, from 0. */
  readonly me: number
  readonly report: ThreadReport
  readonly canon: Canonicaliser | undefined
  /** Compares each expanded state with the model's own code. Only with the option `verify`. */
  readonly verifier?: TransitionVerifier
  /** Absent where there is only one thread. */
  readonly sharedFacts?: SharedFacts
  readonly heap?: ThreadHeap
}

/**
 * Stores and expands the states of a search, in WebAssembly or in TypeScript. Each thread has one, and all working
 * threads make the same calls.
 *
 * Invariants, which make both implementations and all thread counts give the same results:
 * - States are numbered by the parent and the ordinal of the earliest transition that leads to them.
 * - After a round, the expanded states are exactly those before some number, and all their successors are stored.
 * - A round may end early, for lack of room or of bits. The next one continues with the first state that is left.
 */
export interface SearchLoops {
  readonly store: Readonly<Pick<StateStore, "layout" | "identity">>
  /** Adds the initial state. Returns true in the one thread that has stored it. */
  begin(row: Int32Array): boolean
  /** Expands some or all states before the number `end`, while `known` states are stored. Waits for the other threads. */
  round(end: number, known: number): void
  /** Removes from the counts what came after a transition in the last round, as if the search had ended there. */
  cutAfter(parent: number, ordinal: number): void
  /** True in at least one thread if a state that is not expanded has a transition. */
  canGoOn(): boolean
  /** Gives each component enough bits for its present number of values. */
  relayout(): void
  /** From now on compares states by their hashes, and keeps only the rows of states that are not expanded. */
  forgetRows(): void
  /** Continues after the states that an earlier search has expanded. */
  resumeAt(expanded: number): void
  /** The memory that all threads need if each finds so many states. Only the first thread asks. */
  bytesToGrow(statesPerThread: number): number
}

export const tooManyTransitions = (count: number): QuorateError =>
  new QuorateError("BAD_MODEL", `a state has ${count} possible steps; the limit is ${2 ** ordinalBits}`)

/** Checks a state in which no step changes anything, where deadlocks are checked. */
export function checkDeadlock<S extends object>(
  rowModel: RowModel<S>,
  report: ThreadReport,
  row: Int32Array,
  global: number,
): void {
  const { deadlock, invariants, stepProperties } = rowModel
  // Deadlock has the number after all other properties. The ordinal -1 says that the state itself is the finding, and no transition.
  if (deadlock !== undefined && !isTerminal(deadlock, rowModel.stateOf(row)))
    report.reportFinding(invariants.length + stepProperties.length, global, -1)
}
