/**
 * ZooKeeper's fast leader election, as pure functions from a server's election state and a notification to its next
 * state. A server starts a new round with a vote for itself, and adopts any better vote that it hears of. It finds a
 * leader in one of two ways. If a quorum of its round has the same vote, it sets `isDecided` and only waits for a
 * better vote. If servers that already follow or lead report an established leader, it joins that leader.
 */
import { type EnsembleSetup, getVoters } from "../ensemble.ts"
import { keepsQuorum, mayLead } from "../quorums.ts"
import {
  comparesWholeVotes,
  countedInRound,
  endsOnceAllHaveVoted,
  endsWithAnyLeader,
  leadsInAnyRound,
  trustsOtherRounds,
} from "./election.variants.ts"
import type { Notification } from "./messages.ts"
import { isQuorum, isVoter } from "./peers.ts"
import type { Election, ReceivedVote, Vote } from "./state.ts"
import { beats } from "./vote.ts"

/** A server in an election. `own` is its vote for itself, or null if it has none: an observer, or a voter without a database. */
export interface Elector {
  readonly id: number
  readonly own: Vote | null
  readonly ensemble: EnsembleSetup
}

/**
 * What a notification leads to: the new state of the election, whether the server has a new vote to announce, and the
 * leader that it has found.
 */
export interface NotificationOutcome {
  readonly election: Election
  readonly isVoteNew: boolean
  readonly found: ReceivedVote | null
}

const unchanged = (election: Election): NotificationOutcome => ({ election, isVoteNew: false, found: null })

/** A server enters a new round and votes for itself. */
export function newElection(elector: Elector, round: number, formerVote: Vote | null): Election {
  const election: Election = { round, vote: elector.own, received: {}, outOfElection: {}, isDecided: false, formerVote }
  return withDecision(elector, withOwnVote(elector, election))
}

/** The notification that a looking server sends. */
export const notificationOf = ({ round, vote }: Election): Notification => ({ state: "looking", round, vote })

/**
 * A looking server receives a notification (`FastLeaderElection.lookForLeader`). If a quorum already agrees with its
 * vote, it only waits for a better vote and ignores everything else. Notifications from observers are ignored.
 */
export function processNotification(
  elector: Elector,
  election: Election,
  from: number,
  notification: Notification,
): NotificationOutcome {
  const { vote } = notification
  if (vote === null || !isVoter(elector.ensemble, from)) return unchanged(election)
  const incoming: ReceivedVote = { ...notification, vote }
  if (election.isDecided && !isBetter(elector, vote, election.vote)) return unchanged(election)
  const awake = election.isDecided ? { ...election, isDecided: false } : election
  if (incoming.state === "looking") return processLookingVote(elector, awake, from, incoming)
  return incoming.state === "observing" ? unchanged(awake) : processSettledVote(elector, awake, from, incoming)
}

/** Whether a vote is better than another one, or than none. A vote for a server with weight 0 never is. */
export const isBetter = ({ ensemble }: Elector, vote: Vote, than: Vote | null): boolean =>
  mayLead(getVoters(ensemble), vote.leader) &&
  (than === null || beats(vote, than, ensemble.behaviour, ensemble.replacedRules))

/**
 * A notification from another looking server, by its round (rule zookeeper.election-rounds). Later round: the server
 * enters it, forgets the votes it has received, and takes the better of the other's vote and its own. Earlier round: it
 * ignores the notification. Same round: it counts the vote, and adopts it if it is better.
 */
function processLookingVote(
  elector: Elector,
  election: Election,
  from: number,
  incoming: ReceivedVote,
): NotificationOutcome {
  const { own, id, ensemble } = elector
  const hasNoVote = own === null && isVoter(ensemble, id)
  if (incoming.round < election.round || hasNoVote) return unchanged(election)
  const isLater = incoming.round > election.round
  const isAdopted = isBetter(elector, incoming.vote, isLater ? own : election.vote)
  const isVoteNew = isLater || isAdopted
  const current = isLater ? { ...election, round: incoming.round, received: {} } : election
  const voted = isVoteNew ? withOwnVote(elector, { ...current, vote: isAdopted ? incoming.vote : own }) : current
  return {
    election: withDecision(elector, { ...voted, received: { ...voted.received, [from]: incoming } }),
    isVoteNew,
    found: null,
  }
}

/**
 * A server counts its own vote at once, because its notification to itself uses no connection. This loses no behaviour:
 * each notification from others arrives before or after the vote changes, as it could with a delay.
 */
function withOwnVote({ id, ensemble }: Elector, election: Election): Election {
  const { vote } = election
  if (vote === null || !isVoter(ensemble, id)) return election
  return { ...election, received: { ...election.received, [id]: { state: "looking", round: election.round, vote } } }
}

/** With a quorum for its vote, a server only waits for a better vote before it ends the election. */
const withDecision = (elector: Elector, election: Election): Election => ({
  ...election,
  isDecided: mayDecide(elector, election),
})

/** Whether a quorum has voted for the same leader in this round. */
export function mayDecide({ ensemble }: Elector, { round, vote, received }: Election): boolean {
  if (vote === null) return false
  return agree(ensemble, received, { state: "looking", round, vote }) || endsOnceAllHaveVoted(ensemble, received)
}

/**
 * A notification from a server that follows or leads. Its vote counts together with the votes of the same round, and,
 * from any round, together with those of other servers that follow or lead. A quorum is enough if the leader itself has
 * said that it leads (rule zookeeper.established-leader).
 */
function processSettledVote(
  elector: Elector,
  election: Election,
  from: number,
  incoming: ReceivedVote,
): NotificationOutcome {
  const { ensemble } = elector
  const found: NotificationOutcome = { election, isVoteNew: false, found: incoming }
  let { received } = election
  if (incoming.round === election.round) {
    if (endsWithAnyLeader(ensemble, incoming)) return found
    received = { ...received, [from]: countedInRound(ensemble, incoming) }
    const leaders = trustsOtherRounds(ensemble) ? election.outOfElection : received
    const isFound = agree(ensemble, received, incoming, isSameInRound)
    if (isFound && isKnownToLead(elector, election, leaders, incoming)) return found
  }
  const outOfElection = { ...election.outOfElection, [from]: incoming }
  const isWithLeader = (id: number) => outOfElection[id] !== undefined && isSame(ensemble, outOfElection[id], incoming)
  // With a user's quorum rules, a leader can stay with fewer followers than an election needs (`keepsQuorum`). Other servers must
  // be able to join such a leader, so they count its followers in the same way.
  const { leader } = incoming.vote
  const isFollowed =
    leader === elector.id
      ? agree(ensemble, outOfElection, incoming)
      : keepsQuorum(ensemble, getVoters(ensemble), leader, isWithLeader)
  if (isFollowed && isKnownToLead(elector, election, outOfElection, incoming)) return found
  return { election: { ...election, received, outOfElection }, isVoteNew: false, found: null }
}

/**
 * Whether the leader of a vote is known to lead (`FastLeaderElection.checkLeader`). Another server must have said so
 * itself. This server must be in the round in which the others found it.
 */
function isKnownToLead(
  { id, ensemble }: Elector,
  { round }: Election,
  votes: Readonly<Record<number, ReceivedVote>>,
  incoming: ReceivedVote,
): boolean {
  const { leader } = incoming.vote
  if (leader === id) return leadsInAnyRound(ensemble) || incoming.round === round
  return votes[leader]?.state === "leading"
}

/** Whether a quorum of the received votes equals this one. */
const agree = (
  ensemble: EnsembleSetup,
  votes: Readonly<Record<number, ReceivedVote>>,
  incoming: ReceivedVote,
  isEqual = isSame,
): boolean =>
  isQuorum(
    ensemble,
    "electionQuorum",
    incoming.vote.leader,
    (id) => votes[id] !== undefined && isEqual(ensemble, votes[id], incoming),
  )

/**
 * Whether two votes are equal (`Vote.equals`). For servers that follow or lead only the leader and its epoch count,
 * because they may have found it in different rounds and with different zxids.
 */
function isSame(ensemble: EnsembleSetup, a: ReceivedVote, b: ReceivedVote): boolean {
  if (a.vote.leader !== b.vote.leader || a.vote.epoch !== b.vote.epoch) return false
  const isSettled = a.state !== "looking" && b.state !== "looking"
  return (isSettled && !comparesWholeVotes(ensemble)) || (a.vote.zxid === b.vote.zxid && a.round === b.round)
}

/**
 * Whether two votes are equal among the votes of one round. ZooKeeper stores those without the version of their message.
 * `Vote.equals` then compares only the leader of two servers that follow or lead, and not the epoch.
 */
function isSameInRound(ensemble: EnsembleSetup, a: ReceivedVote, b: ReceivedVote): boolean {
  const isSettled = a.state !== "looking" && b.state !== "looking"
  return isSettled && !comparesWholeVotes(ensemble) ? a.vote.leader === b.vote.leader : isSame(ensemble, a, b)
}

/**
 * The immediate reply to a notification (`FastLeaderElection.WorkerReceiver`). An observer always gets one: the leader
 * that this server has found, or had before the current election. A looking server gets one if this server is not
 * looking, or is in a later round.
 */
export function replyTo(
  ensemble: EnsembleSetup,
  state: Notification["state"],
  election: Election,
  from: number,
  { state: senderState, round: senderRound }: Notification,
): Notification | null {
  const { round, vote, formerVote } = election
  const isLooking = state === "looking"
  if (!isVoter(ensemble, from)) return { state, round, vote: isLooking ? formerVote : vote }
  if (senderState !== "looking") return null
  if (!isLooking) return { state, round, vote }
  return senderRound < round ? notificationOf(election) : null
}
