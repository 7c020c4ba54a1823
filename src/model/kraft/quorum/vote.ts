import type { Draft } from "immer"
import { applyRule } from "../../apply-rule.ts"
import { connected } from "../../network/channels.ts"
import type { KraftVoteInput } from "../../rule-inputs.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { becomeLeader, changeVoter, enterEpoch, fail } from "./leadership.ts"
import { isElectionQuorum } from "./quorums.ts"
import { learnFromResponse } from "./responses.ts"
import { skipsPreVote, timesOutAsObserver, votesForAnyEpoch, votesForAnyLog, votesTwice } from "./vote.variants.ts"
import {
  controllerName,
  isAsUpToDate,
  type KraftQuorumState,
  lastVersionOf,
  type Voter,
  type VoterId,
  voterIn,
  votersOf,
} from "./voters.ts"

/**
 * Whether a controller votes for a candidate, once both are in the same epoch. The candidate's log must be at least as good
 * as its own: it ends in a later epoch, or in the same epoch and no earlier.
 *
 * A pre-vote binds nobody. A controller grants it unless it leads, or has fetched from its leader. A vote is binding: a
 * controller votes for one candidate in an epoch, and for none once it knows the leader.
 * Source: KafkaRaftClient.handleVoteRequest, QuorumState.canGrantVote.
 */
function decideVote(kraft: Kraft, input: KraftVoteInput): boolean {
  const { role, votedFor } = input
  const isGood = votesForAnyLog(kraft) || hasUpToDateLog(input)
  if (input.isPreVote) return isGood && role !== "leader" && !input.hasFetchedFromLeader
  if (role !== "unattached" && role !== "prospective") return false
  return votedFor === null ? isGood && input.leader === null : votedFor === input.candidate
}

const hasUpToDateLog = (input: KraftVoteInput): boolean => isAsUpToDate(input.candidateLastRecord, input.lastRecord)

function buildVoteInput(
  kraft: Kraft,
  state: KraftQuorumState,
  voter: VoterId,
  candidate: VoterId,
  isPreVote: boolean,
): KraftVoteInput {
  const { epoch, role, votedFor, leader, hasFetched } = voterIn(state, voter)
  const own = lastVersionOf(state, voter)
  const other = lastVersionOf(state, candidate)
  return {
    voter,
    candidate,
    voters: [...votersOf(state, voter)],
    epoch,
    isPreVote,
    role,
    votedFor,
    leader,
    hasFetchedFromLeader: role === "follower" && hasFetched && !timesOutAsObserver(kraft, state, voter),
    lastRecord: { epoch: own.epoch ?? 0, offset: own.offset },
    candidateLastRecord: { epoch: other.epoch ?? 0, offset: other.offset },
  }
}

const grants = (kraft: Kraft, state: KraftQuorumState, to: VoterId, from: VoterId, isPreVote: boolean): boolean =>
  applyRule(kraft.rules.replaced, "kraftVote", buildVoteInput(kraft, state, to, from, isPreVote), (given) =>
    decideVote(kraft, given),
  )

/**
 * Whether a controller that has no leader would support a candidate in the next election. This only predicts who can
 * win, so that `timing.ts` lets such a voter stand. A user's rule is asked about both the pre-vote and the vote.
 */
export function wouldSupport(kraft: Kraft, state: KraftQuorumState, to: VoterId, from: VoterId): boolean {
  const { replaced } = kraft.rules
  if (!replaced?.kraftVote) return isAsUpToDate(lastVersionOf(state, from), lastVersionOf(state, to))
  const now = buildVoteInput(kraft, state, to, from, true)
  const epoch = Math.max(now.epoch, voterIn(state, from).epoch)
  const preVote: KraftVoteInput = {
    ...now,
    epoch,
    role: "unattached",
    votedFor: null,
    leader: null,
    hasFetchedFromLeader: false,
  }
  if (!skipsPreVote(kraft) && !applyRule(replaced, "kraftVote", preVote, hasUpToDateLog)) return false
  return applyRule(replaced, "kraftVote", { ...preVote, epoch: epoch + 1, isPreVote: false }, hasUpToDateLog)
}

/**
 * A request for a vote or a pre-vote, and its response. The controller in the earlier epoch first moves to the later
 * one. `from` asks, and `to` responds. `isHeard` is false if the link back is down, so that only `to` changes. A
 * response with news of an epoch or a leader is not counted as a vote or a refusal.
 */
export function exchangeVote(kraft: Kraft, draft: Draft<KraftCluster>, from: VoterId, to: VoterId): void {
  const { epoch, role } = voterIn(draft, from)
  const isHeard = connected(draft.links, controllerName(from), controllerName(to))
  const known = voterIn(draft, to).epoch
  // An invalid or outdated request is rejected. The response to an outdated one tells of the later epoch. If a rejection tells the
  // candidate nothing new, its request was invalid, and that error ends its process.
  if (isInvalidRequest(draft, from) || (known > epoch && !votesForAnyEpoch(kraft))) {
    if (isHeard && !learnFromResponse(kraft, draft, from, to)) fail(draft, from, "invalidVoteRequest")
    return
  }
  if (known < epoch) enterEpoch(draft, to, epoch)
  const isGranted = grants(kraft, draft, to, from, role === "prospective")
  if (isGranted && role === "candidate" && !votesTwice(kraft)) storeVote(draft.quorum[to] as Draft<Voter>, to, from)
  if (!isHeard || (known <= epoch && learnFromResponse(kraft, draft, from, to))) return
  const asking = draft.quorum[from] as Draft<Voter>
  if (isGranted) asking.votes.push(to)
  else asking.refusals.push(to)
  countVotes(kraft, draft, from)
}

/** A voter that votes while it asks for pre-votes begins to ask again (QuorumState.prospectiveAddVotedState). */
function storeVote(voter: Draft<Voter>, id: VoterId, candidate: VoterId): void {
  if (voter.role === "prospective" && voter.votedFor === null) Object.assign(voter, { votes: [id], refusals: [] })
  voter.votedFor = candidate
}

/** A candidate cannot have records of its epoch. One that has lost and followed the winner can, after a restart. */
export function isInvalidRequest(state: KraftQuorumState, from: VoterId): boolean {
  const { role, epoch } = voterIn(state, from)
  return role === "candidate" && lastVersionOf(state, from).epoch === epoch
}

/**
 * A voter asks for pre-votes first, and for votes in the next epoch after that (QuorumState.transitionToProspective).
 * `isEarly` marks a voter that stands out of turn, and so does not wait for other candidates.
 */
export function startElection(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId, isEarly: boolean): void {
  if (skipsPreVote(kraft)) {
    becomeCandidate(kraft, draft, id, isEarly)
    return
  }
  changeVoter(draft, id, { role: "prospective", isEarly, votes: [id] })
  countVotes(kraft, draft, id)
}

function becomeCandidate(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId, isEarly: boolean): void {
  const epoch = voterIn(draft, id).epoch + 1
  changeVoter(draft, id, { role: "candidate", epoch, votedFor: id, leader: null, isEarly, votes: [id] })
  countVotes(kraft, draft, id)
}

/** Counts the responses so far. A voter that has lost waits until it is time to stand again. */
export function countVotes(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId): void {
  const { votes, role, isEarly } = voterIn(draft, id)
  const hasWon = isElectionQuorum(kraft, id, votersOf(draft, id), (voter) => votes.includes(voter))
  if (hasWon && role === "prospective") becomeCandidate(kraft, draft, id, isEarly)
  else if (hasWon) becomeLeader(kraft, draft, id)
  else if (role === "prospective" && hasLost(kraft, draft, id)) losePreVote(draft, id)
}

/** A voter follows its leader again, if it can (KafkaRaftClient.prospectiveTransitionAfterElectionLoss). */
function losePreVote(draft: Draft<KraftCluster>, id: VoterId): void {
  const { leader, lacksLeaderEndpoint, refusals } = voterIn(draft, id)
  if (leader === null || lacksLeaderEndpoint) changeVoter(draft, id, { role: "unattached" })
  else changeVoter(draft, id, { role: "follower", refusals: [...refusals] })
}

/** Whether so many have rejected that the others make no quorum. */
export function hasLost(kraft: Kraft, state: KraftQuorumState, id: VoterId): boolean {
  const { refusals } = voterIn(state, id)
  return !isElectionQuorum(kraft, id, votersOf(state, id), (voter) => !refusals.includes(voter))
}

/** Whether a request changes its receiver, which matters even if the response is lost. */
export function changesByVote(kraft: Kraft, state: KraftQuorumState, from: VoterId, to: VoterId): boolean {
  const asking = voterIn(state, from)
  const asked = voterIn(state, to)
  if (isInvalidRequest(state, from)) return false
  if (asked.epoch !== asking.epoch) return asked.epoch < asking.epoch
  const isVote = asking.role === "candidate" && asked.votedFor === null
  return isVote && grants(kraft, state, to, from, false)
}
