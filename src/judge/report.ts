import type { LeftOut } from "./read/history.ts"

/** One of the operations that contradict each other. */
export interface ToldOperation {
  /** The lines of the request and of its answer. */
  readonly lines: readonly number[]
  readonly process: string
  readonly request: string
  readonly answer: string
}

/** An answer that the system must not give, and why. */
export interface HistoryViolation {
  readonly line: number
  readonly part: string
  /** The operation with the impossible answer. */
  readonly operation: ToldOperation
  /** What the answer could have been. */
  readonly allowed: readonly string[]
  /** The promise that is broken; absent where no single one is. */
  readonly promise?: { readonly name: string; readonly says: string }
  /** The operations that cannot all be true, by line. They are few, and the impossible one is among them. */
  readonly matters: readonly ToldOperation[]
}

/** The verdict on a history: whether a correct system could have given all these answers. */
export interface HistoryReport {
  readonly system: string
  /** `unreached` means that the history has no answers to judge. */
  readonly verdict: "allowed" | "violated" | "undecided" | "unreached"
  /** How many lines were explained, before the first one that is impossible. */
  readonly explained: number
  readonly operations: number
  readonly parts: number
  readonly violation?: HistoryViolation
  /** For each part, how the answers can come about. */
  readonly witness: readonly { readonly part: string; readonly lines: readonly string[] }[]
  /** Parts that have too many possible states from some line on. */
  readonly undecided: readonly { readonly part: string; readonly line: number }[]
  /** What the history has and nobody judged. */
  readonly leftOut: readonly LeftOut[]
}

/** The same report with the numbers of the file that the events were made of. */
export function withOrigins(report: HistoryReport, originOf: (number: number) => number): HistoryReport {
  const told = (one: ToldOperation): ToldOperation => ({ ...one, lines: one.lines.map(originOf) })
  const { violation, explained, undecided } = report
  return {
    ...report,
    explained: explained === 0 ? 0 : originOf(explained + 1),
    undecided: undecided.map(({ part, line }) => ({ part, line: originOf(line) })),
    ...(violation && {
      violation: {
        ...violation,
        line: originOf(violation.line),
        operation: told(violation.operation),
        matters: violation.matters.map(told),
      },
    }),
  }
}
