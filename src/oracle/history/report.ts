import type { Finding, Judged, Report } from "../../report/report.ts"
import type { LeftOut } from "./read/history.ts"

/** One of the operations that contradict each other. */
export interface ToldOperation {
  /** The lines of the request and of its response. */
  readonly lines: readonly number[]
  readonly process: string
  readonly request: string
  readonly answer: string
}

/** A response that the system must not give, and why. */
export interface ResponseExplanation {
  readonly line: number
  readonly part: string
  /** The operation with the impossible response. */
  readonly operation: ToldOperation
  /** What the response could have been. */
  readonly allowed: readonly string[]
  /** The violated property, with its description. Absent if no single property explains the violation. */
  readonly rule?: { readonly name: string; readonly says: string }
  /** What Jepsen calls the anomaly, if it has a name for it. */
  readonly anomaly?: string
  /** The few conflicting operations in line order, including the impossible one. */
  readonly matters: readonly ToldOperation[]
}

/** A response that shows a violated property or a harmed record. */
export interface HistoryViolation extends Finding, Omit<ResponseExplanation, "rule"> {
  /** What the property requires. */
  readonly description?: string
  /** For a loss that no known setting explains: when Kafka's guarantee covers it. */
  readonly guarantee?: string
}

/**
 * The verdict on a history. `violations` has the first violation of each kind, of which some may follow from the first.
 * The verdict `unreached` means that the history has no response to check, or that nothing succeeded.
 */
export interface HistoryReport extends Report<HistoryViolation> {
  readonly system: string
  /** How many lines were explained, before the first one that is impossible. */
  readonly explained: number
  readonly operations: number
  readonly parts: number
  /** The first of `violations`. */
  readonly violation?: Judged<HistoryViolation>
  /** For each independent part, such as a partition or a register: an execution that explains the responses. */
  readonly witness: readonly { readonly part: string; readonly lines: readonly string[] }[]
  /** Parts that have too many possible states from some line on. */
  readonly undecided: readonly { readonly part: string; readonly line: number }[]
  /** Present if `shouldStop` made the verdict `undecided`: the last line that was read, or 0. */
  readonly stoppedAt?: number
  /** What was not checked, and why. */
  readonly leftOut: readonly LeftOut[]
}

/** An operation in a sentence. */
export const describeOperation = ({ process, request, answer }: ToldOperation): string =>
  `client ${process} ${request} → ${answer}`

/** The same explanation, in which the numbers of translated events are replaced by their positions in the original file. */
export function withOrigins(violation: ResponseExplanation, originOf: (number: number) => number): ResponseExplanation {
  const mapLines = (one: ToldOperation): ToldOperation => ({ ...one, lines: [...new Set(one.lines.map(originOf))] })
  const { line, operation, matters } = violation
  return { ...violation, line: originOf(line), operation: mapLines(operation), matters: matters.map(mapLines) }
}
