// For the properties: records what lost disks have cost a static quorum.
//
// A static voter without its disk votes as if it had never had a record or cast a vote. That does harm only if it decides an election.
// Majorities are counted and logs are compared as Raft does, whichever rules a scenario sets or replaces.
import type { Draft } from "immer"
import { committedVersion } from "../metadata-log.ts"
import type { KraftCluster, VersionedMetadata } from "../state.ts"
import { isAsUpToDate, lastVersionOf, majorityOf, type VoterId, voterIn, votersOf } from "./voters.ts"

/** Call it while a static voter still has the disk that it loses. */
export function recordLostDisk(draft: Draft<KraftCluster>, voter: VoterId): void {
  const { epoch } = voterIn(draft, voter)
  const last = lastVersionOf(draft, voter)
  draft.history.lostVoterDisks ??= []
  draft.history.lostVoterDisks.push({ voter, epoch, lastRecord: { epoch: last.epoch ?? 0, offset: last.offset } })
}

/** Whether a static voter has lost a disk with a committed version. */
export const hasLostVersion = ({ history }: KraftCluster, id: VoterId, version: VersionedMetadata): boolean =>
  history.lostVoterDisks?.some(({ voter, lastRecord }) => voter === id && isAsUpToDate(lastRecord, version)) === true

/** Whether a majority of a leader's voters has a committed version, or had it on a lost disk. */
export function wasOnMajority(state: KraftCluster, leader: VoterId, version: VersionedMetadata): boolean {
  const voters = votersOf(state, leader)
  const holders = voters.filter(
    (id) => isAsUpToDate(lastVersionOf(state, id), version) || hasLostVersion(state, id, version),
  )
  return holders.length >= majorityOf(voters)
}

/**
 * Call it when a candidate has won, while it still has its votes. It sets `hasQuorumForked`, which is an exemption for
 * the properties, if a lost disk has let the winner lack committed metadata or win an epoch that is not new. Only
 * `valid` votes count, which Raft would have granted too, so that a wrong voting rule earns no exemption.
 */
export function recordElection(draft: Draft<KraftCluster>, winner: VoterId): void {
  const { lostVoterDisks, hasQuorumForked } = draft.history
  if (lostVoterDisks === undefined || hasQuorumForked) return
  const { votes, epoch } = voterIn(draft, winner)
  const last = lastVersionOf(draft, winner)
  const hasForgottenEpoch = (id: VoterId): boolean =>
    lostVoterDisks.some((disk) => disk.voter === id && disk.epoch >= epoch)
  // A voter that has forgotten its vote may have fetched from an earlier leader since.
  const valid = votes.filter((id) => isAsUpToDate(last, lastVersionOf(draft, id)) || hasForgottenEpoch(id))
  if (valid.length < majorityOf(votersOf(draft, winner))) return
  const committed = committedVersion(draft)
  const losesCommit =
    epoch >= draft.controller.epoch && !isAsUpToDate(last, committed) && wasOnMajority(draft, winner, committed)
  const repeatsEpoch = epoch <= draft.controller.epoch && valid.some(hasForgottenEpoch)
  if (losesCommit || repeatsEpoch) draft.history.hasQuorumForked = true
}
