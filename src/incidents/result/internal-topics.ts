// What does not work in the partitions of the internal topics that the model leaves out.
//
// The model has one partition of each. Kafka has 50 by default, and spreads them over all brokers. So some partition has a replica
// on any broker that is away. Whether one has several replicas there can depend on the placement, which is random.

import { type KafkaClusterState, storedMetadata } from "../../../properties/kafka/stored-partitions.ts"
import { listBrokerIds, partitionName } from "../../model/broker/index.ts"
import { internalTopicKeys } from "../../model/transactions/replicated/config.ts"
import { formatList } from "../../support/text.ts"
import type { KafkaConfig } from "../plan/cluster.ts"
import { listWorseTroubles, type Trouble } from "./trouble.ts"

/** Only the troubles that are worse than those of the `modelled` partitions. */
export function listInternalTopicTroubles(
  state: KafkaClusterState,
  kafka: KafkaConfig,
  modelled: readonly Trouble[],
): readonly Trouble[] {
  const { topics, brokers: live } = storedMetadata(state)
  const { initial } = listBrokerIds(kafka)
  const away = initial.filter((id) => state.brokers[id]?.status !== "up" || live[id] === undefined)
  if (away.length === 0) return []
  const named = `${away.length === 1 ? "broker" : "brokers"} ${formatList(away.map(String))}`
  return Object.keys(internalTopicKeys).flatMap((topic): Trouble | [] => {
    const { assignment: [{ length: replicas } = []] = [], minInsyncReplicas = 1 } = topics[topic] ?? {}
    if (replicas === 0) return []
    const judge = (missing: number): "offline" | "below-min-isr" | undefined => {
      const left = replicas - missing
      const kind = left <= 0 ? "offline" : left < Math.min(minInsyncReplicas, replicas) ? "below-min-isr" : undefined
      const same: Trouble | undefined = kind && { kind, subject: partitionName(topic, 0), says: "" }
      return same && listWorseTroubles([same], modelled).length > 0 ? kind : undefined
    }
    const subject = `a part of ${topic}`
    const certain = judge(Math.max(1, replicas + away.length - initial.length))
    if (certain !== undefined)
      return {
        kind: certain,
        subject,
        says: `${is[certain]}, because Kafka spreads its 50 partitions also over ${named}`,
      }
    const possible = judge(away.length)
    if (possible === undefined) return []
    const says = `${is[possible]} if one of its 50 partitions has too many replicas on ${named}`
    return { kind: "degraded", subject, says, isUncertain: true }
  })
}

const is = { offline: "is offline", "below-min-isr": "takes no write" } as const
