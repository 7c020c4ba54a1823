// A change of a topic's settings is two transactions: the settings, and a notification for the brokers. An ensemble that loses its
// leader may commit only the first. So a broker repeats the notification after a lost connection
// (KafkaZkClient.createConfigChangeNotification). A second notification does no harm.

import type { Draft } from "immer"
import { brokerProcess } from "../../broker/names.ts"
import type { BrokerId, TopicName } from "../../broker/state.ts"
import { request, type ZkOperation } from "../../zookeeper/index.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"
import type { ZooKeeperPurpose } from "../zookeeper-purpose.ts"

/** Sends `writes`, and then the notification that the settings of a topic have changed. */
export function notifyOfConfigChange(
  draft: Draft<ClusterState>,
  broker: BrokerId,
  topic: TopicName,
  writes: readonly ZkOperation[] = [],
): void {
  const purpose: ZooKeeperPurpose = { kind: "configChange", topic }
  const notification = { op: "create", path: paths.configChange, data: topic, sequential: true } as const
  request(draft, brokerProcess(broker), [...writes, notification], purpose)
}

/** `lost` has the purposes of the requests that a closed connection has left without a response. */
export function keepLostNotifications(
  draft: Draft<ClusterState>,
  id: BrokerId,
  lost: readonly ZooKeeperPurpose[],
): void {
  const broker = draft.brokers[id]
  const topics = lost.flatMap((purpose) => (purpose.kind === "configChange" ? purpose.topic : []))
  if (broker && topics.length > 0) broker.lostNotifications = [...(broker.lostNotifications ?? []), ...topics]
}

export function repeatLostNotifications(draft: Draft<ClusterState>, id: BrokerId): void {
  const broker = draft.brokers[id]
  if (!broker?.lostNotifications) return
  for (const topic of broker.lostNotifications) notifyOfConfigChange(draft, id, topic)
  delete broker.lostNotifications
}
