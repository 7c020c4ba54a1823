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
export interface HistoryViolation {
  readonly line: number
  readonly part: string
  /** The operation with the impossible response. */
  readonly operation: ToldOperation
  /** What the response could have been. */
  readonly allowed: readonly string[]
  /** The violated property, with its description. Absent if no single property explains the violation. */
  readonly promise?: { readonly name: string; readonly says: string }
  /** What Jepsen calls the anomaly, if it has a name for it. */
  readonly anomaly?: string
  /** The few conflicting operations in line order, including the impossible one. */
  readonly matters: readonly ToldOperation[]
}

/** The verdict on a history: whether a correct system could have given all these responses. */
export interface HistoryReport {
  readonly system: string
  /** `unreached` means that the history has no response to check, or that nothing succeeded. */
  readonly verdict: "allowed" | "violated" | "undecided" | "unreached"
  /** How many lines were explained, before the first one that is impossible. */
  readonly explained: number
  readonly operations: number
  readonly parts: number
  readonly violation?: HistoryViolation
  /** The first violation of each other kind. Some may follow from the first one. */
  readonly others?: readonly HistoryViolation[]
  /** For each independent part, such as a partition or a register: an execution that explains the responses. */
  readonly witness: readonly { readonly part: string; readonly lines: readonly string[] }[]
  /** Parts that have too many possible states from some line on. */
  readonly undecided: readonly { readonly part: string; readonly line: number }[]
  /** Present if `shouldStop` made the verdict `undecided`: the last line that was read, or 0. */
  readonly stoppedAt?: number
  /** What was not checked, and why. */
  readonly leftOut: readonly LeftOut[]
}

/** The same with the numbers of the file that the events were made of. */
export function withOrigins(violation: HistoryViolation, originOf: (number: number) => number): HistoryViolation {
  const mapLines = (one: ToldOperation): ToldOperation => ({ ...one, lines: [...new Set(one.lines.map(originOf))] })
  const { line, operation, matters } = violation
  return { ...violation, line: originOf(line), operation: mapLines(operation), matters: matters.map(mapLines) }
}
