import type { Draft } from "immer"
import { type BrokerId, type DataPlane, type PartitionName, replicaName } from "../../broker/index.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import type { PartitionRegistration } from "../controller/partition.ts"
import { deleteReplica } from "./partition-change.ts"

interface Stored {
  readonly next: PartitionRegistration | undefined
  readonly topicId: number | undefined
}

/**
 * By an older rule, handles a replica that a broker finds on its disks when it first reads metadata. False if the replica gets the
 * state of its partition like any other, which also replaces those of deleted topics (LogManager.deleteStrayKRaftReplicas).
 */
export function strayAtStart(
  { strayReplicas }: Pick<KraftBehaviour, "strayReplicas">,
  draft: Draft<DataPlane>,
  broker: BrokerId,
  partition: PartitionName,
  { next, topicId }: Stored,
): boolean {
  const replica = draft.replicas[replicaName(broker, partition)]
  if (strayReplicas === "deletedFirst" || replica == null) return false
  const isStray = next?.replicas.includes(broker) !== true || replica.topicId !== topicId
  if (strayReplicas === "deletedLast" && !isStray) return false
  if (strayReplicas === "deletedLast" || !isStray) deleteReplica(draft, broker, partition)
  return true
}
