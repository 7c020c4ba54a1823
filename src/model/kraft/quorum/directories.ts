import type { VersionedMetadata } from "../state.ts"
import { areConnected, type KraftQuorumState, lastVersionOf, type ReplicaKey, type VoterId, voterIn } from "./voters.ts"

const keyOf = (id: VoterId, directory: number | undefined): ReplicaKey =>
  directory === undefined ? id : `${id}/${directory}`

/** How a controller names itself in a fetch (KIP-853). */
export const ownKey = (state: Pick<KraftQuorumState, "quorum">, id: VoterId): ReplicaKey =>
  keyOf(id, voterIn(state, id).directory)

/** How the metadata log names a voter. */
export const listedKey = ({ directories }: VersionedMetadata, id: VoterId): ReplicaKey => keyOf(id, directories?.[id])

/** Whether a controller has the disk that the log of `reader` lists for it (KafkaRaftClient.isValidVoterKey). */
export function hasListedDisk(state: Omit<KraftQuorumState, "links">, reader: VoterId, id: VoterId): boolean {
  const { directory } = voterIn(state, id)
  return directory === undefined || directory === lastVersionOf(state, reader).directories?.[id]
}

/** Whether a controller reaches one of its voters, and not just an observer with the same number. */
export const reachesVoter = (state: KraftQuorumState, id: VoterId, voter: VoterId): boolean =>
  areConnected(state, id, voter) && hasListedDisk(state, id, voter)
