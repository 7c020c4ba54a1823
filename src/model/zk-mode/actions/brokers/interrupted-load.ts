import type { Draft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import { checkpointAtShutdown } from "../../../broker/actions/brokers/checkpoints.ts"
import { type BrokerAndPartition, brokersAndPartitions } from "../../../broker/actions/participants.ts"
import { replicaName } from "../../../broker/names.ts"
import { startLogAt } from "../../../broker/replica/log.ts"
import type { BrokerId } from "../../../broker/state.ts"
import { hasBudget } from "../../../budgets.ts"
import type { ZkBehaviour, ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { stopBroker } from "./lifecycle.ts"

/**
 * A broker writes its high watermarks, closes its logs, and leaves a file that says so. The status `crashed` stands for any
 * stopped process that can be restarted.
 */
export function stopCleanly(kafka: ZkKafka, draft: Draft<ClusterState>, broker: BrokerId): void {
  checkpointAtShutdown(kafka, draft, broker)
  stopBroker(kafka, draft, broker, "crashed")
  const stopped = draft.brokers[broker]
  // Only that fault reads the file, so without its budget the file is left out, which saves states.
  if (stopped && hasBudget(draft, "interruptedLoads")) stopped.hasCleanShutdownFile = true
}

/**
 * A broker crashes during its start, after it has filled the indexes of its newest segments up with zeros. Today's
 * Kafka has deleted the clean shutdown file by then, so its next start recovers the logs. Old releases trust the
 * indexes, and read a timestamp of 0 for the newest segment. `undatedRecord` is the record in that segment.
 */
export function interruptedLoadActions(kafka: ZkKafka): Action<ClusterState>[] {
  const cites = ["kafka.interrupted-load"]

  const crash = action<ClusterState, { readonly broker: BrokerId }>("CrashWhileLoadingLogs", {
    kind: "fault",
    spends: "interruptedLoads",
    cites,
    choices: kafka.brokers.map((broker) => ({ broker })),
    guard: (state, { broker }) => state.brokers[broker]?.hasCleanShutdownFile === true,
    effect(draft, { broker }) {
      if (trustsIndexes(kafka.behaviour)) loseTimestamps(kafka, draft, broker)
      else delete draft.brokers[broker]?.hasCleanShutdownFile
    },
  })

  /** Retention treats the segment as one of 1970. Nobody wanted it deleted, so its record counts as lost. */
  const deleteSegment = action<ClusterState, BrokerAndPartition>("DeleteUndatedSegment", {
    kind: "protocol",
    cites,
    choices: brokersAndPartitions(kafka),
    guard(state, { broker, partition }) {
      const replica = state.replicas[replicaName(broker, partition)]
      if (replica?.undatedRecord === undefined || replica.isOffline) return false
      return replica.log[replica.logStart]?.value === replica.undatedRecord && replica.logStart < replica.highWatermark
    },
    effect(draft, { broker, partition }) {
      const replica = draft.replicas[replicaName(broker, partition)]
      if (!replica) return
      delete replica.undatedRecord
      startLogAt(kafka.behaviour, replica, replica.logStart + 1)
    },
  })

  return [crash, deleteSegment]
}

function loseTimestamps({ partitions }: ZkKafka, draft: Draft<ClusterState>, broker: BrokerId): void {
  for (const partition of partitions) {
    const replica = draft.replicas[replicaName(broker, partition)]
    const newest = replica?.log.at(-1)
    if (replica && newest) replica.undatedRecord = newest.value
  }
}

/** Before KAFKA-10471 the next start did not recover the logs. */
const trustsIndexes = ({ interruptedLoad }: ZkBehaviour): boolean => interruptedLoad === "trustsIndexes"
