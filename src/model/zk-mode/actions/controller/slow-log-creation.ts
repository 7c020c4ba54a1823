import { type Action, action } from "../../../../engine/model.ts"
import { type BrokerAndPartition, brokersAndPartitions } from "../../../broker/actions/participants.ts"
import { isServing } from "../../../broker/liveness.ts"
import { brokerProcess, replicaName, topicOf } from "../../../broker/names.ts"
import { peekMessage } from "../../../network/channels.ts"
import { canRequest } from "../../../zookeeper/index.ts"
import type { ZkKafka } from "../../kafka.ts"
import { leaderTree } from "../../leader-tree.ts"
import { paths } from "../../paths.ts"
import type { ClusterState } from "../../state.ts"
import type { StoredSettings } from "../../topic-settings.ts"

/**
 * A broker reads the settings for a new log. The log exists only once it has handled the rest of LeaderAndIsr
 * (Partition.createLog). The request stays in its channel for that later step. So the settings can change in between,
 * while the log keeps the value in `logSettings`.
 */
export const beginLogCreation = (kafka: ZkKafka): Action<ClusterState> =>
  action<ClusterState, BrokerAndPartition>("BeginLogCreation", {
    kind: "fault",
    spends: "slowLogCreations",
    cites: ["kafka.config-in-log-creation"],
    choices: brokersAndPartitions(kafka),
    guard(state, { broker, partition }) {
      if (state.replicas[replicaName(broker, partition)]) return false
      if (!isServing(state, broker) || !canRequest(state, brokerProcess(broker))) return false
      return kafka.brokers.some((controller) => {
        const request = peekMessage(
          state.controlChannels,
          state.links,
          brokerProcess(controller),
          brokerProcess(broker),
        )
        return request?.kind === "LeaderAndIsr" && request.partitions.some((next) => next.partition === partition)
      })
    },
    effect(draft, { broker: id, partition }) {
      const broker = draft.brokers[id]
      const read = leaderTree(draft, kafka.replacedRules)?.nodes[paths.topicConfig(topicOf(partition))]?.data as
        | StoredSettings
        | undefined
      if (broker && read) broker.logSettings = { ...broker.logSettings, [partition]: read.minInsyncReplicas }
    },
  })
