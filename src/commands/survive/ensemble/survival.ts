import { type Advice, differences, isFirst } from "../advice.ts"
import { type Change, quorumChanges, storageChanges } from "../changes.ts"
import { noReplicas } from "../cluster.ts"
import { ensembleDefectsOf } from "../defects.ts"
import type { Failure } from "../failures.ts"
import type { Understood } from "../interpret/understand.ts"
import { type Layout, mistakesOf, racksOf, summaryOf } from "../layout.ts"
import type { Row } from "../rows.ts"
import type { Question, Survival } from "../survival.ts"
import { verdictOn } from "../verdict.ts"
import { ensembleFailures, ensembleRow } from "./rows.ts"

/** Runs the model of a ZooKeeper ensemble without Kafka through failures. */
export function ensembleSurvivalOf(ensemble: Understood, { events, requires }: Question): Survival {
  const { layout } = ensemble
  const failures = ensembleFailures(layout)
  const rows = failures.map((failure) => ensembleRow(layout, failure))
  return {
    system: "zookeeper",
    topics: [],
    cluster: summaryOf(layout, noReplicas),
    rows,
    losses: [],
    events,
    otherTopics: [],
    atRisk: [],
    downtimeLimits: [],
    requirements: requires.map(([text, failure]) => verdictOn(ensemble, text, failure)),
    advice: mistakesOf(layout).length > 0 ? null : adviceFor(layout, failures, rows),
    releaseDefects: ensembleDefectsOf(ensemble),
  }
}

/** The first change that helps, if a single failure stops the ensemble or any row loses a write. */
function adviceFor(layout: Layout, failures: readonly Failure[], rows: readonly Row[]): Advice | null {
  const weak = rows.filter(({ fails, outcome }) => !outcome.keepsRecords || (isFirst(fails) && !outcome.writes))
  if (weak.length === 0) return null
  for (const { says, changed } of [
    ...storageChanges(layout),
    ...rackChanges(layout),
    ...quorumChanges(layout, noReplicas),
  ]) {
    const after = failures.map((failure) => ensembleRow(changed, failure))
    const gains = differences(rows, after)
    if (gains.some((gain) => weak.some(({ fails }) => fails === gain.fails)))
      return { change: says, topics: [], gains, costs: differences(after, rows), keepsRecords: false }
  }
  return null
}

function rackChanges(layout: Layout): readonly Change[] {
  const servers = layout.servers.map((server, index) => ({ ...server, rack: String((index % 3) + 1) }))
  return racksOf(layout).size === 0 ? [] : [{ says: "servers spread across 3 racks", changed: { ...layout, servers } }]
}
