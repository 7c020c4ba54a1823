import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { RealClusterPlan } from "../../tools/real-servers/kafka-settings.ts"
import type { KafkaRelease } from "../../tools/real-servers/releases.ts"
import type { ServerProperties } from "../../tools/real-servers/server-processes.ts"

/** Real Kafka with its usual time limits, to pass `quorate test`. 3.9.1 runs with ZooKeeper. */
export function startHealthyKafka(
  release: KafkaRelease,
  size: 1 | 3,
  settings: ServerProperties = {},
  more: Partial<RealClusterPlan> = {},
): Promise<RealKafkaCluster> {
  const brokers = size === 1 ? [1] : [1, 2, 3]
  const inSync = Math.min(size, 2)
  return RealKafkaCluster.start({
    release,
    brokers,
    controllers: release === "kafka-3.9.1" ? [] : [1],
    ...more,
    settings: {
      "default.replication.factor": size,
      "min.insync.replicas": inSync,
      "offsets.topic.replication.factor": size,
      "transaction.state.log.replication.factor": size,
      "transaction.state.log.min.isr": inSync,
      // Each run has a topic of its own, so a broker makes and removes thousands of logs.
      "log.index.size.max.bytes": 65_536,
      "log.segment.delete.delay.ms": 1000,
      ...settings,
    },
  })
}
