/**
 * Which `min.insync.replicas` a broker's logs use. A broker knows one value for each topic, and reads it again when it
 * is notified of a change. A log can have its own value in `logSettings`, which was read when the log was created and
 * takes precedence until it is dropped here.
 */
import type { Draft } from "immer"
import { topicConfig } from "../../broker/config.ts"
import { replicaName, topicOf } from "../../broker/names.ts"
import type { BrokerId, DataPlane, TopicName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import { leaderTree } from "../leader-tree.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import type { StoredSettings } from "../topic-settings.ts"

/**
 * A broker reads the settings of a topic when it creates its first log of it (Partition.createLog). No notification announces
 * those of a new topic. The value is kept only if the broker would use another one.
 */
export function readSettingsOfNewTopic(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  id: BrokerId,
  topic: TopicName,
): void {
  if (kafka.partitions.some((partition) => topicOf(partition) === topic && draft.replicas[replicaName(id, partition)]))
    return
  const known = draft.brokers[id]?.minInsyncReplicas
  const stored = leaderTree(draft, kafka.replacedRules)?.nodes[paths.topicConfig(topic)]?.data as
    | StoredSettings
    | undefined
  if (known && stored && stored.minInsyncReplicas !== (known[topic] ?? topicConfig(kafka, topic).minInsyncReplicas))
    known[topic] = stored.minInsyncReplicas
}

/** Logs take over changed settings. Before KAFKA-8813 a log that did not exist yet kept the settings that were read for it. */
export const refreshLogSettings = ({ behaviour }: ZkKafka, draft: Draft<DataPlane>, id: BrokerId): void =>
  dropSettings(draft, id, (hasLog) => hasLog || behaviour.configInLogCreation === "refreshed")

/** Drops the settings of logs that a request has deleted, or has not created after all. */
export const dropUnusedLogSettings = (draft: Draft<DataPlane>, id: BrokerId): void =>
  dropSettings(draft, id, (hasLog) => !hasLog)

function dropSettings(draft: Draft<DataPlane>, id: BrokerId, isDropped: (hasLog: boolean) => boolean): void {
  const broker = draft.brokers[id]
  if (!broker?.logSettings) return
  for (const partition of Object.keys(broker.logSettings))
    if (isDropped(draft.replicas[replicaName(id, partition)] != null)) delete broker.logSettings[partition]
  if (Object.keys(broker.logSettings).length === 0) delete broker.logSettings
}
