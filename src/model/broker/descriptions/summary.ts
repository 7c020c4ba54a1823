import type { Summary, Where } from "../../../engine/index.ts"
import { processText } from "../../network/descriptions.ts"
import { those } from "../../story-parts.ts"
import { replicaName, topicOf } from "../names.ts"
import type { BrokerId, Client, DataPlane, PartitionName } from "../state.ts"
import type { Stored, StoredMetadata } from "../stored-metadata.ts"
import { brokerIds, clientTold, partitionsTold } from "./focus.ts"
import { recordsText, recordText } from "./records.ts"
import { storedIn } from "./stored.ts"

export const legend = "r1, r2: records. leads: acts as the leader. e1, if shown: in leader epoch 1."

/** The columns of a cluster: the client that the property is about, each broker, and the stored state of each partition. */
export function summaryOf(state: DataPlane, metadata: StoredMetadata, where: Where): Summary {
  const partitions = partitionsTold(state, where)
  const only = partitions.length === 1 ? partitions[0] : undefined
  const stored = only === undefined ? undefined : storedIn(metadata, only)
  const client = clientTold(where)
  return Object.fromEntries([
    ...(client && only ? [[processText(client), clientText(state.clients[client], only, stored)]] : []),
    ...brokerIds(state).map((id) => [`broker ${id}`, brokerText(state, id, only, stored)]),
    ...partitions.flatMap((partition) =>
      Object.entries(storedColumns(metadata, partition)).map(([name, text]) => [
        only ? name : `${name} (${partition})`,
        text,
      ]),
    ),
    ["acked", (state.history.acknowledged[only ?? ""] ?? []).map(recordText).join(" ")],
  ])
}

function storedColumns(metadata: StoredMetadata, partition: PartitionName): Summary {
  const { leader, leaderEpoch = "", isr = [], elr = [] } = storedIn(metadata, partition) ?? {}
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

function brokerText(state: DataPlane, id: BrokerId, partition: PartitionName | undefined, stored?: Stored): string {
  const { status = "absent" } = state.brokers[id] ?? {}
  const process = statusLabels[status]
  const replica = state.replicas[replicaName(id, partition ?? "")]
  if (!replica) return process
  let role = process
  if (replica.leadership !== null) role = "leads"
  else if (replica.isOffline) role = "offline"
  const isActive = status === "up" && replica.inUse
  const parts = [role, isActive ? staleness(replica, stored) : "", recordsText(replica.log) || (role ? "" : "empty")]
  return parts.filter((part) => part !== "").join(" ")
}

function clientText(client: Client | undefined, partition: PartitionName, stored?: Stored): string {
  const known = client?.metadata?.partitions[partition]
  const preferred = client?.preferred[partition]
  return those(
    [true, known?.leader == null ? "no leader" : `leader ${known.leader}`],
    [known, known ? staleness(known, stored) : ""],
    [preferred !== undefined, `via ${preferred}`],
  )
    .filter((part) => part !== "")
    .join(" ")
}

/** An epoch matters only where it is not the stored one. */
function staleness({ topicId, leaderEpoch }: Pick<Stored, "topicId" | "leaderEpoch">, stored?: Stored): string {
  if (stored === undefined || leaderEpoch < 0) return ""
  if (topicId !== stored.topicId) return "old topic"
  return leaderEpoch === stored.leaderEpoch ? "" : `e${leaderEpoch}`
}
