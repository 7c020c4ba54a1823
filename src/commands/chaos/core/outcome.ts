import type { ApplicationFailure, FaultReport, ShrunkFailure } from "../types.ts"
import type { RunLog } from "./log.ts"

/* This folder supervises instances, runs fault plans and shrinks failures. It knows neither Kafka nor ZooKeeper. */

interface Fault {
  readonly kind: string
}

/** A run that has ended. It has passed if it has no violation and is not undecided. */
export interface Outcome {
  readonly plan: readonly Fault[]
  readonly fired: readonly Fault[]
  readonly skipped: readonly { readonly fault: Fault; readonly cause: string }[]
  readonly checks: Readonly<Partial<Record<string, number>>>
  readonly breach?: { readonly property: string; readonly says: string; readonly mustRepeat: boolean } | undefined
  readonly doubt?: { readonly cause: string; readonly says: string } | undefined
  readonly log: Pick<RunLog, "file" | "lines">
}

export type PlanOf<Run extends Outcome> = readonly Run["plan"][number][]
export type KindOf<Run extends Outcome> = Run["plan"][number]["kind"]
export type PropertyOf<Run extends Outcome> = NonNullable<Run["breach"]>["property"]
export type FailureOf<Run extends Outcome = Outcome> = ShrunkFailure<PropertyOf<Run>, Run["plan"][number]>
export type ReportOf<Run extends Outcome = Outcome> = FaultReport<PropertyOf<Run>, Run["plan"][number]>

/** With `final`, the run has stalled and still waits. It may yet catch up. */
export type Provisional<Run> = Run & { readonly final?: Promise<Run> }
export type Failed<Run extends Outcome> = Provisional<Run> & { readonly breach: NonNullable<Run["breach"]> }

/** The options that a search reads. */
export interface SearchSetup<Run extends Outcome> {
  readonly plan: PlanOf<Run> | undefined
  readonly properties: readonly PropertyOf<Run>[]
  readonly kinds: readonly KindOf<Run>[]
  readonly requested: readonly KindOf<Run>[]
  readonly parallel: number | undefined
  readonly seed?: number | undefined
  readonly budget?: number | undefined
  readonly keepGoing?: boolean | undefined
  readonly logs?: string | undefined
  readonly onFailure?: ((failure: ApplicationFailure<PropertyOf<Run>>) => void) | undefined
  readonly onProgress?: ((line: string) => void) | undefined
  readonly shouldStop?: (() => boolean) | undefined
}

/** A plan, and how its run differs from the others. */
export interface Job<Setup, Run extends Outcome> {
  readonly plan: PlanOf<Run>
  readonly changes?: Partial<Setup> | undefined
  readonly isSecondChance?: boolean
}

/** What the runner asks of one run. */
export interface Order<Run extends Outcome> {
  readonly plan: PlanOf<Run>
  /** The value of `{run}`. */
  readonly run: number
  /** The number of earlier runs in this check. */
  readonly index: number
  readonly logFolder: string
  onStep(step: string): void
  /** Gets a provisional verdict while a stalled run waits longer. */
  readonly onStall?: ((provisional: Run) => void) | undefined
}

export const hasPassed = ({ breach, doubt }: Pick<Outcome, "breach" | "doubt">): boolean => !breach && !doubt
export const hasFailed = <Run extends Outcome>(played: Run): played is Failed<Run> => played.breach !== undefined
