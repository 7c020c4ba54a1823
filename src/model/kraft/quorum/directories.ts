/**
 * In a dynamic quorum, a voter is identified by its id and the id of its metadata directory (KIP-853). A controller
 * with a new disk has another directory id, so it is only an observer although the voters still list its number.
 * `directory` is undefined for a controller that has its first disk.
 */
import type { VersionedMetadata } from "../state.ts"
import {
  areConnected,
  type KraftQuorumState,
  lastVersionOf,
  type ReplicaKey,
  type VoterId,
  voterIn,
  votersOf,
} from "./voters.ts"

const keyOf = (id: VoterId, directory: number | undefined): ReplicaKey =>
  directory === undefined ? id : `${id}/${directory}`

/** How a controller names itself in a fetch (KIP-853). */
export const ownKey = (state: Pick<KraftQuorumState, "quorum">, id: VoterId): ReplicaKey =>
  keyOf(id, voterIn(state, id).directory)

/** How a controller names a voter, once it has read its log up to a version. */
export const listedKey = (version: VersionedMetadata, id: VoterId): ReplicaKey =>
  keyOf(id, (version.assumed ?? version).directories?.[id])

/** Whether a controller has the disk that the log of `reader` lists for it (KafkaRaftClient.isValidVoterKey). */
export function hasListedDisk(state: Omit<KraftQuorumState, "links">, reader: VoterId, id: VoterId): boolean {
  return voterIn(state, id).directory === undefined || ownKey(state, id) === listedKey(lastVersionOf(state, reader), id)
}

/** Whether a controller is a voter according to what it has read (QuorumState.isVoter). */
export const isVoter = (state: Omit<KraftQuorumState, "links">, id: VoterId): boolean =>
  votersOf(state, id).includes(id) && hasListedDisk(state, id, id)

/** Whether a controller reaches one of its voters, and not just an observer with the same number. */
export const reachesVoter = (state: KraftQuorumState, id: VoterId, voter: VoterId): boolean =>
  areConnected(state, id, voter) && hasListedDisk(state, id, voter)
