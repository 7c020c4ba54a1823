import { AdapterError } from "../protocol/connection.ts"
import type { NodeEvent, NodeRun, NodeTimelineRow } from "../protocol/node-types.ts"
import { adapterRules, RuleViolation } from "../protocol/rules.ts"
import type {
  ComparisonRow,
  ImplementationDifference,
  ImplementationReport,
  ImplementationRun,
} from "../protocol/types.ts"

/** A run whose events are chosen while it runs. It ends with a recovery. */
export interface RandomNodeRun extends NodeRun {
  readonly randomEvents?: number
  /** By id: what takes the place of an event in which a node is known to fail. */
  readonly detours?: ReadonlyMap<number, readonly NodeEvent[]>
}

export type AdapterRun = ImplementationRun | NodeRun
export type AdapterEvents = readonly AdapterRun["events"][number][]
export type AdapterRow = ComparisonRow | NodeTimelineRow
export type AdapterReport = ImplementationReport<AdapterRun, AdapterRow>
export type AdapterFinding = ImplementationDifference<AdapterRun, AdapterRow>

export interface AdapterRunLimits {
  readonly timeout: number
  readonly shouldStop: () => boolean
  /** Only for the subject `nodes`. */
  readonly skipRules?: readonly string[]
  /**
   * For how many election timeouts a recovery waits, if not for the usual time. Shrinking sets a shorter one, and must
   * then confirm a stall.
   */
  readonly patience?: number
  /** Set if the run will not be compared with a repetition. It then needs less memory, and has no `listSteps`. */
  readonly forgetsSteps?: boolean
  /** Sends the steps of the last event one by one, to learn which of them fails or hangs. */
  readonly splitsLastEvent?: boolean
}

/** The counts of a report, by name. */
export type RunCounts = Readonly<Record<"operations" | "seen" | "messages" | "coverage", Map<string, number>>>

export const newRunCounts = (): RunCounts => ({
  operations: new Map(),
  seen: new Map(),
  messages: new Map(),
  coverage: new Map(),
})

export function addCount(counts: Map<string, number>, name: string, more = 1): void {
  counts.set(name, (counts.get(name) ?? 0) + more)
}

export interface DescribedStep {
  /** The row of its event in the timeline. The start is row 0. */
  readonly row: number
  readonly step: string
  readonly result: string
}

/** What the check, the shrinker and the report need of a run, whichever kind of adapter made it. */
export interface FinishedAdapterRun {
  /** Without the events that were skipped, and those after a failure. The remaining events are the very objects that were planned. */
  readonly run: AdapterRun
  readonly failure: RuleViolation | AdapterError | undefined
  readonly counts: RunCounts
  readonly notes: readonly string[]
  /** What the adapter returned for each step, if it should be deterministic. */
  readonly listSteps?: (() => Iterable<DescribedStep>) | undefined
  /** Set if it has failed in a request with several steps, so that it does not know the step. */
  readonly endsInBatch?: boolean
  /**
   * The same events in each way of writing them: with node numbers and, for a whole cluster, also with "leader" for the
   * node that led. When the shrinker removes events, the failure may remain in only one of them.
   */
  listSpellings(): readonly AdapterEvents[]
  /** Similar runs that are easier to read. Each is strictly simpler, so the shrinker cannot go round in circles. */
  listSimplerRuns(): Iterable<AdapterRun>
  buildTimeline(): readonly AdapterRow[]
  /** Only after a stall: the same run with other endings, in which a lost write would show. */
  readonly listLossProbes?: (() => Iterable<AdapterRun>) | undefined
  /** Of a replay: the ids of the events that it has done without, because the nodes behave differently than when the run was saved. */
  readonly exemptEvents?: readonly number[]
  /** After the failure of a node in a random run: the same run, but it goes on past that event. */
  readonly detour?: RandomNodeRun | undefined
}

/** The violation with which a run ends. `file` has the run, if it is saved. */
export function toFinding(
  finished: FinishedAdapterRun,
  { rule, message }: RuleViolation,
  file?: string,
): AdapterFinding {
  const { run } = finished
  return {
    property: rule,
    says: message || adapterRules[rule],
    // This cause says that no weak setting or known bug explains the violation, so it fails the check.
    cause: { kind: "within-guarantee" },
    ...(file !== undefined && { accept: `--known ${file}`, file }),
    rule,
    explanation: adapterRules[rule],
    ...(message !== "" && { detail: message }),
    run,
    shrunkFrom: run.events.length,
    timeline: finished.buildTimeline(),
  }
}

export async function catchFailure(work: () => Promise<void>): Promise<FinishedAdapterRun["failure"]> {
  try {
    await work()
    return undefined
  } catch (error) {
    if (error instanceof RuleViolation || error instanceof AdapterError) return error
    throw error
  }
}
