import type { ApplicationProperty } from "../types.ts"
import type { MatchedOutput } from "./events.ts"

/* What calibration learns about an application, and later runs are judged by. */

/** What the runs without faults agree on, for one sink. */
export interface SinkBaseline {
  readonly sink: string
  readonly outputs: readonly MatchedOutput[]
  /** Whether the outputs name their inputs, and each run has the same ones. */
  readonly isTraced: boolean
  /** In these fields, each run has the same set of outputs. */
  readonly fields: readonly string[]
  /** Whether each of those outputs also appears equally often. */
  readonly hasCounts: boolean
  /** In these fields, each key ends with the same value. */
  readonly lastFields: readonly string[]
  /** Whether updates of a key may be merged, so that only its last value counts. */
  readonly isTable: boolean
  /** Fields that depend on the order of processing, but reach the same maximum, as a running total does. */
  readonly totals: readonly string[]
  readonly leftOut: readonly string[]
  /**
   * Whether outputs replace each other, and their amounts differ between the runs, as with a counter that nobody
   * resets.
   */
  readonly isDrifting: boolean
}

export type OutputBaseline = readonly SinkBaseline[]

/** The properties that are enabled by evidence alone. They demand no more than that evidence supports. */
export interface InferredChecks {
  readonly properties: readonly ApplicationProperty[]
  /** For `exactly-once`: the topics that it covers, each with the number of outputs that an input has there. */
  readonly copies: ReadonlyMap<string, number>
  /** For `commits-catch-up`: how many inputs may stay uncommitted. */
  readonly commitSlack: number
}

/** What the runs without faults have shown. */
export interface ApplicationProfile {
  readonly inputCount: number
  /** The requests that the service refuses. */
  readonly rejected: ReadonlySet<string>
  /** For each sink that got outputs, the links that identify their inputs. */
  readonly links: ReadonlyMap<string, readonly string[]>
  /** The sinks that got every input. */
  readonly complete: readonly string[]
  /** The number of dead letters. */
  readonly failureCount: number
  /** The longest wait for an output, in seconds. */
  readonly longestGap: number
  /** The longest time between two commits of a partition, in seconds. Undefined if the run was too short to show it. */
  readonly longestCommitGap?: number | undefined
  /** Whether it fetches only when the end offsets have moved, as a micro-batch reader does. */
  readonly pollsOffsets: boolean
  /** Whether an instance exits if another one is running, as it does with a fixed port. */
  readonly isExclusive?: boolean
  readonly baseline?: OutputBaseline | undefined
}
