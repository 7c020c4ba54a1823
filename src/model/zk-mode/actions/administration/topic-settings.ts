import type { Draft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import type { BrokerId, TopicName } from "../../../broker/state.ts"
import type { ZkKafka } from "../../kafka.ts"
import { leaderTree } from "../../leader-tree.ts"
import { paths } from "../../paths.ts"
import type { ClusterState } from "../../state.ts"
import { allowsUncleanElection, type StoredSettings } from "../../topic-settings.ts"
import { notifyOfConfigChange } from "../../zookeeper-client/config-notifications.ts"
import { servingController } from "./serving-controller.ts"

/** Replaces all settings of a topic, as AlterConfigs does, and notifies the brokers. */
export function alterSettings(
  draft: Draft<ClusterState>,
  broker: BrokerId,
  topic: TopicName,
  settings: StoredSettings,
): void {
  notifyOfConfigChange(draft, broker, topic, [
    { op: "setData", path: paths.topicConfig(topic), data: { ...settings }, version: -1 },
  ])
}

/** Changes some settings of a topic and keeps the others, as IncrementalAlterConfigs does. */
export function changeSettings(
  kafka: ZkKafka,
  draft: Draft<ClusterState>,
  broker: BrokerId,
  topic: TopicName,
  changes: Partial<StoredSettings>,
): void {
  const before = leaderTree(draft, kafka.replacedRules)?.nodes[paths.topicConfig(topic)]?.data as StoredSettings
  alterSettings(draft, broker, topic, { ...before, ...changes })
}

/** An administrator sets unclean.leader.election.enable for a topic. */
export const allowUncleanElection = (kafka: ZkKafka): Action<ClusterState> =>
  action<ClusterState, { broker: BrokerId; topic: TopicName }>("AllowUncleanElection", {
    kind: "workload",
    spends: "configsAltered",
    cites: ["kafka.unclean-election-enabled", "kafka.topic-config"],
    choices: kafka.brokers.flatMap((broker) => kafka.userTopics.map((topic) => ({ broker, topic }))),
    guard(state, { broker, topic }) {
      if (!servingController(state, broker)) return false
      const node = leaderTree(state, kafka.replacedRules)?.nodes[paths.topicConfig(topic)]
      return node !== undefined && !allowsUncleanElection(node)
    },
    effect: (draft, { broker, topic }) => changeSettings(kafka, draft, broker, topic, { uncleanElection: true }),
  })
