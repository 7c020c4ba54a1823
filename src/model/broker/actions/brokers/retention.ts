import type { Draft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import type { BrokerBehaviour, Kafka } from "../../config.ts"
import { isServing, isUp } from "../../liveness.ts"
import { replicaName } from "../../names.ts"
import { logEnd, startLogAt } from "../../replica/log.ts"
import type { DataPlane, PartitionName, Replica } from "../../state.ts"
import { type BrokerAndPartition, brokersAndPartitions } from "../participants.ts"

/** The oldest records of a log are deleted on purpose. */
export function retentionActions(kafka: Kafka): Action<DataPlane>[] {
  const { behaviour } = kafka
  // The properties of transactions read each log from offset 0.
  const choices = kafka.transactions === null ? brokersAndPartitions(kafka) : []
  const cites = ["kafka.retention"]
  const limit = (replica: Replica) => (deletesUncommitted(behaviour) ? logEnd(replica) : replica.highWatermark)

  /** Every replica applies the limits of time and size to its own log. A segment is one record here. */
  const deleteOldRecord = action<DataPlane, BrokerAndPartition>("DeleteOldRecord", {
    kind: "workload",
    spends: "retentions",
    cites,
    choices,
    guard(state, { broker, partition }) {
      const replica = state.replicas[replicaName(broker, partition)]
      return replica != null && replica.logStart < limit(replica) && isUp(state, broker) && !replica.isOffline
    },
    effect(draft, { broker, partition }) {
      const replica = draft.replicas[replicaName(broker, partition)]
      if (!replica) return
      deleteBelow(kafka, draft, replica, partition, replica.logStart + 1)
    },
  })

  /** An administrator asks the leader to delete everything up to its high watermark (KIP-107). */
  const deleteRecords = action<DataPlane, BrokerAndPartition>("DeleteRecords", {
    kind: "workload",
    spends: "recordDeletions",
    cites,
    choices,
    guard(state, { broker, partition }) {
      const replica = state.replicas[replicaName(broker, partition)]
      return replica?.leadership != null && replica.logStart < replica.highWatermark && isServing(state, broker)
    },
    effect(draft, { broker, partition }) {
      const replica = draft.replicas[replicaName(broker, partition)]
      if (!replica) return
      deleteBelow(kafka, draft, replica, partition, replica.highWatermark)
    },
  })

  return [deleteOldRecord, deleteRecords]
}

/** Deletes the records below an offset. For the properties: those below the high watermark no longer count as lost. */
function deleteBelow(
  { behaviour }: Kafka,
  draft: Draft<DataPlane>,
  replica: Draft<Replica>,
  partition: PartitionName,
  offset: number,
): void {
  if (behaviour.producer !== "givesUp") recordDeleted(draft, replica.log.slice(replica.logStart, offset))
  startLogAt(behaviour, replica, offset)
  const key = `${replica.topicId}/${partition}`
  const before = draft.history.deletedBelow[key] ?? 0
  draft.history.deletedBelow[key] = Math.max(before, Math.min(offset, replica.highWatermark))
}

/** For the properties: a later copy of a deleted record is a duplicate, although the log no longer shows that. */
function recordDeleted({ history }: Draft<DataPlane>, entries: Replica["log"]): void {
  const values = entries.flatMap((entry) => entry?.value ?? [])
  history.deletedRecords = [...new Set([...(history.deletedRecords ?? []), ...values])].sort((a, b) => a - b)
}

/** Older brokers also deleted records above the high watermark. */
const deletesUncommitted = ({ retention }: BrokerBehaviour): boolean => retention === "belowLogEnd"
