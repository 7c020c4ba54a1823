// The types that flow through a check: the context that each engine gets, its result, and the finished check.

import type { KnownStates, Property, Report, RunTally, Step, Verdict, Violation } from "../../engine/index.ts"
import type { RunSettings, Scenario } from "../../formats/spec/scenario.ts"
import type { IncidentTrace } from "../../incidents/load.ts"
import type { Finding, TimingAdvice, TimingResults } from "../../incidents/timings/search.ts"
import type { Doubt } from "../../search/doubts.ts"
import type { JobResult } from "../../search/job.ts"
import type { MetDefect, SearchResult, UnusedCheckInput } from "../../search/report.ts"
import type { CheckHost } from "./host.ts"
import type { CheckOptions } from "./options.ts"
import type { CheckpointStatus } from "./saved-search.ts"
import type { CheckWatch, StopReason } from "./watch.ts"

/** What every way to check a scenario is given. */
export interface CheckContext {
  readonly host: CheckHost
  readonly settings: RunSettings
  readonly request: CheckOptions
  readonly watch: CheckWatch
  /** Asked before a violation of random runs is shrunk: whether the caller has found a more important one. */
  readonly isSuperseded?: (violation: Violation) => boolean
  /**
   * For `merge`: the results of all shards in their order, which take the place of the runs. Each strategy reads one
   * list.
   */
  readonly shards: { readonly tallies: Iterable<RunTally>; readonly results: Iterable<JobResult> } | undefined
}

/** The result of one engine, before `check` gives its verdict. */
export interface EngineResult {
  /** With the configuration in which the violations replay. */
  readonly scenario: Scenario
  /** How that differs from the scenario as it was given, as `--set` takes it. */
  readonly changed?: readonly string[]
  readonly properties: readonly Property<object>[]
  readonly report: Report
  readonly workers: number
  /** The known bugs that it hit. Absent where it did not look for them. */
  readonly met?: readonly MetDefect[]
  /** By property of the user: a known bug that violates it. */
  readonly ownViolations?: Readonly<Record<string, string>>
  /**
   * The named properties whose situation has not occurred. Only for a proof and for an incident, whose reports have no
   * count of it.
   */
  readonly unexercised?: readonly string[]
  /** Set by the strategy `mixed`. */
  readonly searched?: SearchResult
  /** Set by the check of a trace. */
  readonly timings?: TimingsReport
  /** Set by the check of an incident. `shown` is the finding behind the violation of the report. */
  readonly incident?: TimingResults & { readonly settled: IncidentTrace; readonly shown: Finding | undefined }
  /** The states of a saved search that random runs are compared with. */
  readonly known?: KnownStates | undefined
  readonly checkpoint?: CheckpointStatus | undefined
}

/** What the check of a trace has tried. */
export interface TimingsReport {
  readonly tried: number
  /** The timings in which every event happened. */
  readonly complete: number
  /** Those of them in which the cluster settled before each event. */
  readonly settled: number
  /** The events in their order, each with the number of timings in which it was impossible. */
  readonly events: readonly TimedEvent[]
}

/** An event of an incident has its first step in the settled run, or else its own name as the action. */
export interface TimedEvent extends Step {
  readonly impossible: number
  /** For an incident: the text and the number in its file, and the timings in which it failed or changed nothing. */
  readonly event?: string
  readonly number?: number
  readonly withoutEffect?: number
}

/** The violations of a report. */
export function violationsOf(report: Report): readonly Violation[] {
  if (report.engine === "exhaustive") return report.violations
  return report.violation === undefined ? [] : [report.violation]
}

/** A finished check: the scenario, the settings, and the result. */
export interface CheckResult extends EngineResult {
  readonly settings: RunSettings
  /** The verdict of the report, or `undecided` if the run was stopped too early. */
  readonly verdict: Verdict | "reached"
  /** Whether it looked for a goal, and checked no property. */
  readonly isGoalSearch: boolean
  readonly stopped: StopReason | undefined
  /** Absent after a violation, in a shard, and where the check has decided nothing. */
  readonly unused?: UnusedCheckInput | undefined
  /** The replaced rules that changed no outcome. With one of them, a check does not pass. */
  readonly idleRules: readonly string[]
  /** The losses by design that only the changed rules reach. With one of them, a complete search proves nothing. */
  readonly newLosses: readonly string[]
  /** The user's properties that could read nothing in any run. With one of them, a check does not pass. */
  readonly unreadProperties: readonly string[]
  /** All reasons why it does not pass without a violation, the three above among them. */
  readonly doubts: readonly Doubt[]
  /** The properties that some runs skipped, because a replaced rule had decided against them. */
  readonly contradicted: readonly string[]
  /** A liveness property that was violated first, if the report has a violation of safety instead. */
  readonly stalled?: string | undefined
  /**
   * If the violation is a known bug that the scenario does not list: the check with all of them listed, which found no
   * other.
   */
  readonly afterKnownBug?: CheckResult
  /** For an incident: what would have prevented a loss, and the known bugs behind a loss or a stall. */
  readonly advice?: TimingAdvice | undefined
  readonly seconds: number
}
