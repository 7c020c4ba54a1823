// Makes one run of an adapter for a whole cluster. The oracle of its subject performs and judges each event.

import type { AdapterConnection } from "../protocol/connection.ts"
import { type AdapterRule, RuleViolation } from "../protocol/rules.ts"
import type { ComparisonRow, ImplementationEvent, ImplementationRun } from "../protocol/types.ts"
import {
  type AdapterRunLimits,
  addCount,
  catchFailure,
  type FinishedAdapterRun,
  newRunCounts,
} from "../result/finished-run.ts"
import { AdapterCalls, furtherSettlesMax } from "./calls.ts"
import { listEventNodes, mapEventNodes, type ResolvedEvent } from "./events.ts"
import type { SubjectOracle } from "./oracle.ts"
import { PartitionOracle } from "./partition-oracle.ts"
import { QuorumOracle } from "./quorum-oracle.ts"

/** An event that ran, with the nodes that it hit. */
interface PerformedEvent {
  readonly planned: ImplementationEvent
  readonly resolved: ResolvedEvent
  readonly leader: number | null
}

const shortSettleNote = "The cluster was sometimes ready only after further calls of settle. Let settle wait longer."
/** The liveness rules, for which an oracle repeats `settle` before it reports a violation. */
const awaitedRules: readonly AdapterRule[] = [
  "partition-has-a-leader",
  "majority-acknowledges-writes",
  "every-node-catches-up",
]

/** Runs events on a new cluster and on the model, until the first difference. */
export async function runCluster(
  connection: AdapterConnection,
  run: ImplementationRun,
  { timeout, shouldStop }: AdapterRunLimits,
): Promise<FinishedAdapterRun> {
  const calls = new AdapterCalls(connection, run, timeout)
  const oracle = run.subject === "partition" ? new PartitionOracle(run, calls) : new QuorumOracle(run, calls)
  const performed: PerformedEvent[] = []

  async function performEvents(): Promise<void> {
    await calls.callIfPresent("settle")
    let rule = await oracle.start()
    for (const planned of run.events) {
      if (rule !== undefined || shouldStop()) break
      const resolved = resolveEvent(planned, oracle, connection)
      if (resolved === undefined) continue
      performed.push({ planned, resolved, leader: oracle.leader })
      rule = await oracle.perform(resolved)
    }
    if (rule === undefined) return
    const hasWaited = awaitedRules.includes(rule) && calls.has("settle")
    throw new RuleViolation(rule, hasWaited ? `${furtherSettlesMax} further calls of settle did not help.` : "")
  }

  /** An event that the adapter did not finish has no row yet. */
  function buildTimeline(): readonly ComparisonRow[] {
    const { timeline } = oracle
    const unfinished = ["start", ...calls.events].slice(timeline.length)
    return [...timeline, ...unfinished.map((event) => ({ event, implementation: "fails", model: "" }))]
  }

  await calls.start()
  let failure: FinishedAdapterRun["failure"]
  try {
    failure = await catchFailure(performEvents)
  } finally {
    // A failed cleanup must not hide a difference or an earlier error.
    const ofCleanup = await catchFailure(() => calls.callIfPresent("stop"))
    failure ??= ofCleanup
  }
  const counts = newRunCounts()
  for (const op of calls.made) addCount(counts.operations, op)
  return {
    run: { ...run, events: performed.map(({ planned }) => planned) },
    failure,
    counts,
    notes: calls.hasShortSettle ? [shortSettleNote] : [],
    // Removing an event can change who leads later. Some differences then need the same nodes, and others the same roles.
    listSpellings: () => [
      performed.map(({ resolved }) => resolved),
      performed.map(({ resolved, leader }) => mapEventNodes(resolved, (node) => (node === leader ? "leader" : node))),
    ],
    listSimplerRuns: () => [],
    buildTimeline,
  }
}

/** Undefined if the event cannot run now. */
function resolveEvent(
  planned: ImplementationEvent,
  oracle: SubjectOracle,
  { has }: AdapterConnection,
): ResolvedEvent | undefined {
  const { leader } = oracle
  if (!has(planned.op === "catchUp" ? "committed" : planned.op)) return undefined
  if (leader === null && listEventNodes(planned).includes("leader")) return undefined
  const event = mapEventNodes(planned, (node) => (node === "leader" ? Number(leader) : node))
  if (!oracle.allows(event)) return undefined
  // Without `settle`, each operation settles before it returns.
  return has("settle") ? event : { ...event, skipsSettle: undefined }
}
