import type { Kraft } from "../kraft.ts"
import { committedVersion } from "../metadata-log.ts"
import { listedKey, ownKey } from "./directories.ts"
import { areConnected, type KraftQuorumState, type Voter, type VoterId, voterIn, votersOf } from "./voters.ts"

/** A mutant: the first candidate that asks gets the vote, even if it lacks committed records. */
export const votesForAnyLog = ({ rules }: Kraft): boolean => rules.votes === "forAnyLog"

/** A mutant: a controller does not store its vote, so two candidates can win the same epoch. */
export const votesTwice = ({ rules }: Kraft): boolean => rules.votes === "twice"

/** A mutant: a controller votes in an epoch that it has left, and in which it may have voted already. */
export const votesForAnyEpoch = ({ rules }: Kraft): boolean => rules.votes === "forAnyEpoch"

/** Before 4.0 (KIP-996), a voter stood for election at once. */
export const skipsPreVote = ({ rules }: Kraft): boolean => rules.preVote === "off"

/** KAFKA-17067: a controller that had voted, and learned of no leader, stood for election even if it was no voter. */
export const standsAsObserver = ({ rules }: Kraft, { role, votedFor }: Pick<Voter, "role" | "votedFor">): boolean =>
  rules.observerElection === "stands" && role === "unattached" && votedFor !== null

/**
 * A fix that no release has: a removed voter can stand until its removal is committed. Until then the others may need it,
 * because only its log may have that record.
 */
export function standsUntilRemoved({ rules }: Kraft, state: KraftQuorumState, id: VoterId): boolean {
  if (rules.removedVoter !== "stands") return false
  const committed = committedVersion(state)
  return committed.voters?.includes(id) === true && listedKey(committed, id) === ownKey(state, id)
}

/** Part of the same fix: a candidate does not resume its election at a restart if its removal was committed in between. */
export const withdrawsOnceRemoved = (kraft: Kraft, state: KraftQuorumState, id: VoterId): boolean =>
  !votersOf(state, id).includes(id) && kraft.rules.removedVoter === "stands" && !standsUntilRemoved(kraft, state, id)

/** A fix that no release has: an observer gives up a leader from which it cannot fetch, as a voter does at its fetch timeout. */
export function timesOutAsObserver({ rules }: Kraft, state: KraftQuorumState, id: VoterId): boolean {
  if (votersOf(state, id).includes(id) || rules.observerPreVote !== "granted") return false
  const { leader, epoch } = voterIn(state, id)
  if (leader === null || !areConnected(state, id, leader)) return true
  return voterIn(state, leader).role !== "leader" || voterIn(state, leader).epoch !== epoch
}
