import { findWeakSetting } from "../../../src/report/losses.ts"
import type { Cause } from "../../../src/report/report.ts"
import type { ClusterPartition } from "../cluster/interface.ts"
import type { RecordTrace } from "./trace.ts"

/** The weak setting by which Kafka itself has lost the record's output. Any other failure is the application's. */
export function findCause(
  { run: { events }, isLoss, outputs }: RecordTrace,
  partitions: readonly Pick<ClusterPartition, "topic" | "replicas" | "minInsyncReplicas">[],
): Cause {
  const lost = outputs.find((one) => events.removal.some(({ sink, slot }) => one.sink === sink && one.slot === slot))
  const partition = partitions.find(({ topic }) => topic === lost?.sink)
  if (!isLoss || partition === undefined) return { kind: "within-guarantee" }
  if (events.fault.some(({ fault }) => fault.kind === "unclean-election"))
    return { kind: "weak-setting", loss: "automaticUncleanElections" }
  const { topic, replicas, minInsyncReplicas } = partition
  const acks = events.producer.find((one) => one.topic === topic && one.acks !== -1)?.acks
  return (
    findWeakSetting({ acks, replicationFactor: replicas.length, minInsyncReplicas }) ?? { kind: "within-guarantee" }
  )
}
