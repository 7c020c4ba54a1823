/**
 * The columns in which a counterexample's timeline shows the state of the cluster after a step. If the violation is
 * about one partition, each broker's column has its role and its log. Otherwise it has all the broker's records.
 */
import type { Summary, Where } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { selectWhere } from "../../timeline-parts.ts"
import { replicaName, topicOf } from "../names.ts"
import type { BrokerId, DataPlane, KafkaClientState, PartitionName } from "../state.ts"
import type { CommittedPartition, StoredMetadata } from "../stored-metadata.ts"
import { brokerIds, findShownClient, findShownPartitions } from "./focus.ts"
import { formatRecord, formatRecords } from "./records.ts"
import { findStoredPartition } from "./stored.ts"

const legendOfRecords = "r1, r2: records."

export const legend = `${legendOfRecords} leads: acts as the leader. e1, if shown: in leader epoch 1.`

export const needlessLegend = ({ counters }: DataPlane): readonly string[] =>
  counters.records > 0 ? [] : [legendOfRecords]

/** The columns of a cluster: the client that the property is about, each broker, and the stored state of each partition. */
export function summarizeCluster(state: DataPlane, metadata: StoredMetadata, where: Where): Summary {
  const partitions = findShownPartitions(state, where)
  const only = partitions.length === 1 ? partitions[0] : undefined
  const stored = only === undefined ? undefined : findStoredPartition(metadata, only)
  const client = findShownClient(where)
  return Object.fromEntries([
    ...(client && only ? [[formatProcess(client), formatClient(state.clients[client], only, stored)]] : []),
    ...brokerIds(state).map((id) => [
      `broker ${id}`,
      only ? formatReplica(state, id, only, stored) : formatBroker(state, id, partitions),
    ]),
    ...partitions.flatMap((partition) =>
      Object.entries(storedColumns(metadata, partition)).map(([name, text]) => [
        only ? name : `${name} (${partition})`,
        text,
      ]),
    ),
    ["acked", (state.history.acknowledged[only ?? ""] ?? []).map(formatRecord).join(" ")],
  ])
}

function storedColumns(metadata: StoredMetadata, partition: PartitionName): Summary {
  const { leader, leaderEpoch = "", isr = [], elr = [] } = findStoredPartition(metadata, partition) ?? {}
  const { minInsyncReplicas = 1 } = metadata.topics[topicOf(partition)] ?? {}
  return {
    leader: leader === undefined ? "" : String(leader ?? "none"),
    epoch: String(leaderEpoch),
    ISR: isr.join(),
    ELR: elr.join(),
    "min ISR": minInsyncReplicas > 1 ? String(minInsyncReplicas) : "",
  }
}

const statusLabels = { up: "", crashed: "down", absent: "absent", removed: "removed" }

/** The records of all partitions. No two have the same number. */
function formatBroker(state: DataPlane, id: BrokerId, partitions: readonly PartitionName[]): string {
  const records = partitions.flatMap((partition) => state.replicas[replicaName(id, partition)]?.log ?? [])
  const sorted = records.toSorted((a, b) => (a?.value ?? 0) - (b?.value ?? 0))
  return `${statusLabels[state.brokers[id]?.status ?? "absent"]} ${formatRecords(sorted.filter((one) => (one?.value ?? 0) > 0))}`.trim()
}

function formatReplica(state: DataPlane, id: BrokerId, partition: PartitionName, stored?: CommittedPartition): string {
  const { status = "absent" } = state.brokers[id] ?? {}
  const process = statusLabels[status]
  const replica = state.replicas[replicaName(id, partition)]
  if (!replica) return process || (stored?.replicas.includes(id) ? "no log" : "")
  let role = process
  if (replica.leadership !== null) role = "leads"
  else if (replica.isOffline) role = "offline"
  const isActive = status === "up" && replica.inUse
  const parts = [
    role,
    isActive ? describeStaleness(replica, stored) : "",
    formatRecords(replica.log) || (role ? "" : "empty"),
  ]
  return parts.filter((part) => part !== "").join(" ")
}

function formatClient(
  client: KafkaClientState | undefined,
  partition: PartitionName,
  stored?: CommittedPartition,
): string {
  const known = client?.metadata?.partitions[partition]
  const preferred = client?.preferred[partition]
  return selectWhere(
    [true, known?.leader == null ? "no leader" : `leader ${known.leader}`],
    [known, known ? describeStaleness(known, stored) : ""],
    [preferred !== undefined, `via ${preferred}`],
  )
    .filter((part) => part !== "")
    .join(" ")
}

/** An epoch matters only where it is not the stored one. */
function describeStaleness(
  { topicId, leaderEpoch }: Pick<CommittedPartition, "topicId" | "leaderEpoch">,
  stored?: CommittedPartition,
): string {
  if (stored === undefined || leaderEpoch < 0) return ""
  if (topicId !== stored.topicId) return "old topic"
  return leaderEpoch === stored.leaderEpoch ? "" : `e${leaderEpoch}`
}
