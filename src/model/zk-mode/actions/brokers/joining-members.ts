import type { StoredMetadata } from "../../../broker/stored-metadata.ts"
import type { AlterPartitionRequest } from "../../controller/state.ts"
import { metadataInZooKeeper } from "../../metadata-in-zookeeper.ts"
import type { ClusterState } from "../../state.ts"

/**
 * The metadata that tells whether a broker loses data as an ISR member. A request for a new ISR outlives the leader that sent it.
 * While that request can succeed, its registered brokers count as members, because nobody can know of their restart yet.
 */
export function withJoiningMembers(state: ClusterState): StoredMetadata {
  const metadata = metadataInZooKeeper(state)
  const requests = requestsInFlight(state)
  const partitions = metadata.partitions.map((stored) => {
    const joining = requests
      .filter(({ partition, change }) => partition === stored.partition && change.partitionEpoch === stored.version)
      .flatMap(({ change }) => change.isr.filter((member) => metadata.brokers[member] !== undefined))
    return { ...stored, isr: [...new Set([...stored.isr, ...joining])] }
  })
  return { ...metadata, partitions }
}

const requestsInFlight = (state: ClusterState): Pick<AlterPartitionRequest, "partition" | "change">[] => [
  ...Object.values(state.controllerRequestChannels).flatMap((sent) =>
    sent.filter((one) => one.kind === "AlterPartition"),
  ),
  ...Object.values(state.controllers).flatMap((one) => (one?.task && "asked" in one.task ? [one.task.asked] : [])),
]
