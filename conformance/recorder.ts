import { RealKafkaCluster } from "../tools/real-servers/kafka-cluster.ts"
import { shortTimeouts } from "../tools/real-servers/kafka-settings.ts"
import { ZooKeeperEnsemble } from "../tools/real-servers/zookeeper-ensemble.ts"
import type { HistoryRecorder } from "../tools/wire/recorder/history.ts"
import type { HistoryPlan } from "./faults.ts"
import { recordKafka } from "./kafka/record.ts"
import { recordZooKeeper } from "./zookeeper/record.ts"

export interface RealHistoryRecorder {
  record(recording: HistoryPlan): Promise<HistoryRecorder>
  close(): Promise<void>
}

export const releases = ["zookeeper-3.9.4", "kafka-3.9.1", "kafka-4.4.0"] as const

type Release = (typeof releases)[number]

export function isRelease(text: string): text is Release {
  return releases.some((release) => release === text)
}

/** Starts three servers of a release, to record histories of them. Kafka 3.9.1 runs with ZooKeeper. */
export async function startRecorder(release: Release): Promise<RealHistoryRecorder> {
  if (release === "zookeeper-3.9.4") {
    const ensemble = await ZooKeeperEnsemble.start()
    return { record: (recording) => recordZooKeeper(ensemble, recording), close: () => ensemble.close() }
  }
  const controllers = release === "kafka-3.9.1" ? [] : [1, 2, 3]
  const cluster = await RealKafkaCluster.start({ release, brokers: [1, 2, 3], controllers, settings: shortTimeouts })
  return { record: (recording) => recordKafka(cluster, recording), close: () => cluster.close() }
}
