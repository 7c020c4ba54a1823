import type { LeftOut } from "./read/history.ts"
import type { HistoryEvent, HistoryLine, HistoryOperation } from "./read/line.ts"
import type { HistoryReport, HistoryViolation } from "./report.ts"

/**
 * Checks one history of one system, such as Kafka. It gets each line once, in the order of the file, and then one call
 * of `end`. It may check as it goes, or only collect until the end.
 *
 * Invariants:
 * - A finding is certain: no correct system could have given that response, whatever the faults were.
 * - What the checker cannot decide is in `undecided` or `leftOut`, and never in `findings`.
 * - Work that can take long calls `shouldStop`, and what was found before a stop remains true.
 */
export interface HistoryChecker<E extends HistoryEvent> {
  /** Returns whether it wants more lines. */
  add(line: HistoryLine<E>): boolean
  /** `isWhole` is false if lines are missing at the end. Then nothing may be blamed for being absent. */
  end(isWhole: boolean): HistoryCheckResult
}

export interface HistoryCheckResult extends Pick<HistoryReport, "parts" | "undecided"> {
  /** The first impossible response, and after it the first one of each other kind, if the checker knows any. */
  readonly findings: readonly ImpossibleResponse[]
  /** Whether no successful operation shows that a server did any work. */
  readonly isUnreached?: boolean
  /** Whether `shouldStop` has ended the work that remained after the last line. */
  readonly isStopped?: boolean
  /** What the checker did not judge, and why. */
  readonly leftOut: readonly LeftOut[]
  witness(): HistoryReport["witness"]
}

/** A response that is certainly impossible. */
export interface ImpossibleResponse {
  readonly line: number
  /** Finds the few operations that contradict each other. This may take time; once `shouldStop`, it returns what it has. */
  explain(): HistoryViolation
}

/** What a checker can ask for. */
export interface CheckerContext<E extends HistoryEvent> {
  /** Every loop that can take long asks this. It reads the clock, so ask once in a thousand quick steps. */
  shouldStop(): boolean
  /** Reads only these operations once more. Each is given by the numbers of its request and its response. */
  operationsAt(places: readonly OperationLines[]): readonly HistoryOperation<E>[]
}

/** Where an operation is. An event, and a request without a response, have no second number. */
export type OperationLines = readonly [request: number, answer?: number | undefined]
