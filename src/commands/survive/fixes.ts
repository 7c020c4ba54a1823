// Says for each violation which lines of the input to change, and to which values.

import type { InterpretedCluster } from "../../deployment/interpret/interpret.ts"
import { brokersOf, type ClusterLayout, canExist, configErrorsOf, listCheckedTopics } from "../../deployment/layout.ts"
import { defaultTopics } from "../../deployment/topic-classes.ts"
import type { Finding, Judged } from "../../report/report.ts"
import { proposeStorageChanges, withBrokers, withEachTopic } from "./changes.ts"
import { editAt, findFirstPlace, listEdits, type SourceEdit } from "./edits.ts"
import { findRepair } from "./repair.ts"
import type { RequirementVerdict } from "./requirement.ts"

type Violation = Judged<Finding & { readonly requires?: string; readonly topics: readonly string[] }>

export function locateFix(
  cluster: InterpretedCluster,
  verdicts: readonly RequirementVerdict[],
  { cause, requires, topics, fix }: Violation,
): readonly SourceEdit[] {
  const { layout, sources, mistakes } = cluster
  const errors = mistakes.filter(({ says }) => requires !== undefined && configErrorsOf(layout).includes(says))
  if (errors.length > 0) return errors.flatMap((mistake) => editAt(mistake, mistake.fix))
  const changed =
    cause.kind === "weak-setting" ? strengthen(layout, cause.loss, topics) : repair(layout, verdicts, requires)
  const edits = changed === undefined ? [] : listEdits(cluster, changed)
  if (edits.length > 0) return edits
  // Without a line to change, the fix is shown at the line with Kafka's version, or for a requirement at the first line
  // of the cluster.
  const version = requires === undefined ? sources.parts.kafka.find((one) => one.version)?.version : undefined
  const says = fix?.replace(/^./, (first) => first.toLowerCase()) ?? "no change of up to five servers repairs this"
  return editAt(version ?? findFirstPlace(sources), says)
}

function repair(layout: ClusterLayout, verdicts: readonly RequirementVerdict[], requires: string | undefined) {
  const failed = verdicts.filter(({ broken }) => broken !== null)
  const own = failed.filter((one) => one.requires === requires)
  if (own.length === 0) return undefined
  // If a topic cannot be created, that one cause fails all requirements. They are then repaired together, because a
  // separate fix for each could undo that of another.
  const isShared = listCheckedTopics(layout).some((one) => !canExist(layout, one))
  return findRepair(layout, isShared ? failed : own, verdicts)?.changed
}

/**
 * The layout without a weak setting. A minimum of two in-sync replicas needs three replicas in all, or else one
 * broker's failure stops the writes.
 */
function strengthen(layout: ClusterLayout, loss: string, labels: readonly string[]): ClusterLayout | undefined {
  if (loss === "ephemeralStorage") return proposeStorageChanges(layout)[0]?.changed
  const harmed = new Set(listCheckedTopics(layout).filter(({ name }) => labels.includes(name ?? defaultTopics)))
  if (loss === "automaticUncleanElections")
    return withEachTopic(layout, (topic) => (harmed.has(topic) ? { ...topic, uncleanElection: false } : topic))
  if (loss !== "singleReplica" && loss !== "minIsrOne") return undefined
  const larger = withBrokers(layout, Math.max(3, brokersOf(layout).length))
  return withEachTopic(larger, (topic) =>
    harmed.has(topic)
      ? { ...topic, replicationFactor: Math.max(topic.replicationFactor, 3), minInsyncReplicas: 2 }
      : topic,
  )
}
