import { diffRows, isSingleFailure, type SurvivalAdvice } from "../advice.ts"
import { type LayoutChange, proposeQuorumChanges, proposeStorageChanges } from "../changes.ts"
import { noReplicas } from "../cluster.ts"
import type { ClusterFailure } from "../failures.ts"
import type { InterpretedCluster } from "../interpret/interpret.ts"
import { findEnsembleBugs } from "../known-bugs.ts"
import { type ClusterLayout, configErrorsOf, racksOf, summarizeCluster } from "../layout.ts"
import type { FailureRow } from "../rows.ts"
import type { Survival, SurvivalQuery } from "../survival.ts"
import { decideRequirement } from "../verdict.ts"
import { computeEnsembleRow, listEnsembleFailures } from "./rows.ts"

/** Runs the model of a ZooKeeper ensemble without Kafka through failures. */
export function analyzeEnsemble(ensemble: InterpretedCluster, { events, requires }: SurvivalQuery): Survival {
  const { layout } = ensemble
  const failures = listEnsembleFailures(layout)
  const rows = failures.map((failure) => computeEnsembleRow(layout, failure))
  return {
    system: "zookeeper",
    topics: [],
    cluster: summarizeCluster(layout, noReplicas),
    rows,
    losses: [],
    events,
    otherTopics: [],
    atRisk: [],
    downtimeLimits: [],
    requirements: requires.map(([text, failure]) => decideRequirement(ensemble, text, failure)),
    advice: configErrorsOf(layout).length > 0 ? null : findAdvice(layout, failures, rows),
    releaseDefects: findEnsembleBugs(ensemble),
  }
}

/** The first change that helps, if a single failure stops the ensemble or any row loses a write. */
function findAdvice(
  layout: ClusterLayout,
  failures: readonly ClusterFailure[],
  rows: readonly FailureRow[],
): SurvivalAdvice | null {
  const weak = rows.filter(({ fails, outcome }) => !outcome.keepsRecords || (isSingleFailure(fails) && !outcome.writes))
  if (weak.length === 0) return null
  for (const { says, changed } of [
    ...proposeStorageChanges(layout),
    ...proposeRackChanges(layout),
    ...proposeQuorumChanges(layout, noReplicas),
  ]) {
    const after = failures.map((failure) => computeEnsembleRow(changed, failure))
    const gains = diffRows(rows, after)
    if (gains.some((gain) => weak.some(({ fails }) => fails === gain.fails)))
      return { change: says, topics: [], gains, costs: diffRows(after, rows), keepsRecords: false }
  }
  return null
}

function proposeRackChanges(layout: ClusterLayout): readonly LayoutChange[] {
  const servers = layout.servers.map((server, index) => ({ ...server, rack: String((index % 3) + 1) }))
  return racksOf(layout).size === 0 ? [] : [{ says: "servers spread across 3 racks", changed: { ...layout, servers } }]
}
