// The input and the output of this folder: the evidence of a run, and the findings that follow from it.

import { budgetLeft, type Violation } from "../../../engine/index.ts"
import type { Trace } from "../../../formats/trace/read.ts"
import type { Finding } from "../../../report/report.ts"
import type { JudgedRun } from "../losses/reported-losses.ts"

export type RunCluster = Pick<Trace, "system" | "config" | "model">

export interface RunEvidence extends JudgedRun {
  readonly cluster: RunCluster
  /** The properties that the user or a trace has named. */
  readonly named?: readonly string[]
}

export interface RunFinding extends Finding {
  /** The number of steps after which it shows. */
  readonly step: number
  /** Absent if records are harmed although no property is violated. */
  readonly violation?: Violation
  /** What helps, if that differs from the usual remedy of its cause. */
  readonly fix?: string
  /** What has happened to the records, in words. */
  readonly harm?: string
  /** The harmed records, as the timeline names them. */
  readonly records: readonly string[]
}

export const hasSpent = ({ states }: RunEvidence, budget: string): boolean =>
  budgetLeft(states.at(-1) as object, budget) < budgetLeft(states[0] as object, budget)
