import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { shortTimeouts } from "../../tools/real-servers/kafka-settings.ts"
import type { KafkaRelease } from "../../tools/real-servers/releases.ts"
import type { ServerProperties } from "../../tools/real-servers/server-processes.ts"
import { partitions } from "./application.ts"

/** Starts nodes that are both brokers and controllers. */
export const startCombinedNodes = (
  release: KafkaRelease,
  nodes: readonly number[],
  settings: ServerProperties,
): Promise<RealKafkaCluster> =>
  RealKafkaCluster.start({
    release,
    brokers: nodes,
    controllers: nodes,
    settings: {
      ...shortTimeouts,
      "group.initial.rebalance.delay.ms": 0,
      "offsets.topic.num.partitions": partitions.length,
      "transaction.state.log.num.partitions": partitions.length,
      ...settings,
    },
  })
