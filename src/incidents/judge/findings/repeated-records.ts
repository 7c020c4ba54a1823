// The acknowledged records that a producer without idempotence has stored twice, or out of order. With idempotence,
// `idempotent-records-appear-once` says so.

import { type KafkaClusterState, replicaOf, storedPartitions } from "../../../../properties/kafka/stored-partitions.ts"
import type { ReplicaLogEntry } from "../../../model/broker/index.ts"

interface RepeatedRecord {
  readonly record: string
  readonly property: "idempotent-records-appear-once" | "records-keep-their-order"
  readonly says: string
}

/** It reads what consumers can read: the log with the highest high watermark, up to that offset. */
export function listRepeatedRecords(state: KafkaClusterState): readonly RepeatedRecord[] {
  const { acknowledged, acknowledgedByLeader = {}, lostRecords = [], deletedRecords = [] } = state.history
  // A record without a sequence number does not name its producer, and two producers have no common order.
  const hasOrder = Object.keys(state.clients).length === 1
  return storedPartitions(state).flatMap((stored) => {
    const { partition, leader, replicas } = stored
    const logs = (leader === null ? replicas : [leader]).flatMap((broker) => replicaOf(state, stored, broker) ?? [])
    const [replica] = logs.toSorted((a, b) => b.highWatermark - a.highWatermark)
    const values = new Set(
      [acknowledged, acknowledgedByLeader].flatMap((one) => one[partition] ?? []).map(({ value }) => value),
    )
    const firstOffsets = new Map<number, number>()
    let latest = 0
    return (replica?.log.slice(0, replica.highWatermark) ?? []).flatMap((entry, offset): RepeatedRecord | [] => {
      if (!isPlainRecord(entry) || !values.has(entry.value)) return []
      const { value } = entry
      const [record, first, before] = [`r${value}`, firstOffsets.get(value), latest]
      firstOffsets.set(value, first ?? offset)
      latest = Math.max(latest, value)
      if (first !== undefined) {
        const says = `${record} is stored twice, at offsets ${first} and ${offset} of ${partition}`
        return { record, property: "idempotent-records-appear-once", says }
      }
      if (!hasOrder || before < value || lostRecords.includes(value) || deletedRecords.includes(value)) return []
      const says = `${record} is stored after r${before} in ${partition}, although it was sent first`
      return { record, property: "records-keep-their-order", says }
    })
  })
}

const isPlainRecord = (entry: ReplicaLogEntry | null): entry is ReplicaLogEntry =>
  entry !== null && entry.content === undefined && entry.producer === undefined
