import type { Draft } from "immer"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { activate, takeOver } from "./leadership.ts"
import { type KraftQuorumState, type Voter, type VoterId, voterIn } from "./voters.ts"

/** Before 3.7 (KAFKA-15489), a leader went on leading although no majority fetched from it. */
export const leadsWithoutMajority = ({ rules }: Kraft): boolean => rules.checkQuorum === "off"

/** KAFKA-16144: the only voter resigned, because nobody else fetched from it. */
export const resignsAsSoleVoter = ({ rules }: Kraft): boolean => rules.checkQuorum === "evenAlone"

/** A fix that no release has: a leader that is no voter needs the fetches of the only voter. */
export const checksLastOtherVoter = ({ rules }: Kraft): boolean => rules.lastOtherVoter === "checked"

/** A fix for KAFKA-20895 that no release has: followers that know of their leader's resignation grant pre-votes. */
export const grantsAfterResignation = ({ rules }: Kraft): boolean => rules.preVoteAfterResignation === "granted"

/** Before 3.6 (KAFKA-15312), a controller could delete records before their snapshot was on disk. */
export const flushesSnapshotLate = ({ rules }: Kraft): boolean => rules.snapshotFlush === "later"

/** Before 3.3 (KAFKA-14240), a controller started although it lacked both its first records and a snapshot of them. */
export const startsWithoutSnapshot = ({ rules }: Kraft): boolean => rules.missingSnapshot === "starts"

/** Before 4.0, a follower stored no vote. So a candidate that had lost was a follower after a restart too. */
export const followsAfterDefeat = ({ rules }: Kraft): boolean => rules.defeatedCandidate === "follows"

/** A mutant: the epoch, the vote and the leader are not on disk, so a controller can vote twice in an epoch. */
export const forgetsElections = ({ rules }: Kraft): boolean => rules.electionState === "forgotten"

/** A controller that knows only the epoch of its last record. */
export const withoutElectionState = (voter: Voter): Voter => ({
  ...voter,
  epoch: voter.log.at(-1)?.epoch ?? 0,
  votedFor: null,
  leader: null,
})

/**
 * A restarted leader went on leading (KAFKA-10527), or could vote for another controller in the epoch that it had led
 * (KAFKA-10661). Null if it resigns.
 */
export function leaderWithoutResigning({ rules }: Kraft): Partial<Voter> | null {
  if (rules.restartedLeader === "resigned") return null
  return rules.restartedLeader === "leads" ? { role: "leader" } : { role: "unattached", votedFor: null, leader: null }
}

/**
 * Whether a restarted leader, which nobody has replaced, is the active controller again. It was if it went on leading, and
 * before 3.9 even if it had resigned (KAFKA-17333).
 */
export function staysActive({ rules }: Kraft, state: KraftQuorumState, id: VoterId): boolean {
  const { role, epoch } = voterIn(state, id)
  if (state.controller.epoch !== epoch || state.controller.voter !== null) return false
  return rules.restartedController === "active" || role === "leader"
}

/** Such a leader takes over with the log that it has. */
export function resumeLeadership(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId): void {
  takeOver(draft, id, [...(draft.quorum[id]?.log ?? [])])
  activate(kraft, draft)
}
