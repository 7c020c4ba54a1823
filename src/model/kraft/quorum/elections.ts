import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../engine/model.ts"
import { carries, connected } from "../../network/channels.ts"
import type { Kraft } from "../kraft.ts"
import { committedVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"
import { hasListedDisk, listedKey, ownKey, reachesVoter } from "./directories.ts"
import { change, enterEpoch, follow, lead } from "./leadership.ts"
import {
  controllerName,
  isAsGood,
  isStanding,
  lastOf,
  majorityOf,
  noAnswers,
  type OneVoter,
  type Quorum,
  reach,
  type Voter,
  type VoterId,
  voterIn,
  votersOf,
} from "./voters.ts"

interface Exchange {
  readonly from: VoterId
  readonly to: VoterId
}

/** Voters elect a leader. A request and its answer are one step. */
export function electionActions(kraft: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] {
  const voters: readonly OneVoter[] = ids.map((voter) => ({ voter }))
  const pairs: readonly Exchange[] = ids.flatMap((from) => ids.flatMap((to) => (to === from ? [] : { from, to })))
  const cites = ["kraft.vote", "kraft.pre-vote", "kraft.removed-voter", "kraft.observer-election"]

  const standForElection = action<KraftCluster, OneVoter>("StandForElection", {
    kind: "protocol",
    cites,
    choices: voters,
    guard: (state, { voter }) => isWithoutLeader(kraft, state as KraftCluster, voter),
    effect: (draft, { voter }) => stand(kraft, draft, voter, false),
  })

  const timeOutEarly = action<KraftCluster, OneVoter>("TimeOutEarly", {
    kind: "fault",
    spends: "electionTimeouts",
    cites,
    choices: voters,
    guard: (state, { voter }) => canStand(kraft, state as KraftCluster, voter) && !isStanding(voterIn(state, voter)),
    effect: (draft, { voter }) => stand(kraft, draft, voter, true),
  })

  const requestVote = action<KraftCluster, Exchange>("RequestVote", {
    kind: "protocol",
    cites,
    choices: pairs,
    guard: (state, { from, to }) =>
      isUnasked(state as KraftCluster, from, to) &&
      isFirst(state as KraftCluster, from) &&
      carries(state.links, controllerName(from), controllerName(to)) &&
      (connected(state.links, controllerName(from), controllerName(to)) || changesByVote(kraft, state, from, to)),
    effect: (draft, { from, to }) => exchangeVote(kraft, draft, from, to),
  })

  /** A leader tells voters that it leads, until they follow it (BeginQuorumEpoch). */
  const announceLeader = action<KraftCluster, Exchange>("AnnounceLeader", {
    kind: "protocol",
    cites: ["kraft.leader-announcement"],
    choices: pairs,
    guard(state, { from, to }) {
      const [leader, other] = [voterIn(state, from), voterIn(state, to)]
      if (leader.role !== "leader" || !leader.isUp || !other.isUp || other.role === "leader") return false
      if (!carries(state.links, controllerName(from), controllerName(to))) return false
      if (other.epoch > leader.epoch) return carries(state.links, controllerName(to), controllerName(from))
      return other.epoch < leader.epoch || (other.role !== "follower" && other.role !== "resigned")
    },
    effect(draft, { from, to }) {
      const [leader, other] = [voterIn(draft as KraftCluster, from), voterIn(draft as KraftCluster, to)]
      if (other.epoch > leader.epoch) enterEpoch(draft, from, other.epoch)
      else follow(draft, to, from, leader.epoch)
    },
  })

  return [standForElection, timeOutEarly, requestVote, announceLeader]
}

/** Of a removal, nobody knows whether it will be committed. Until then the others may need the vote of the removed one. */
function canStand({ rules }: Kraft, state: Quorum, id: VoterId): boolean {
  const { isUp, role, votedFor } = voterIn(state, id)
  if (!isUp || role === "leader" || role === "resigned") return false
  if (rules.observerElection === "stands" && role === "unattached" && votedFor !== null) return true
  const isRemoved = rules.removedVoter === "stands" && isCommittedVoter(state, id)
  return isRemoved || (votersOf(state, id).includes(id) && hasListedDisk(state, id, id))
}

function isCommittedVoter(state: Quorum, id: VoterId): boolean {
  const committed = committedVersion(state)
  return committed.voters?.includes(id) === true && listedKey(committed, id) === ownKey(state, id)
}

/** Whether so many have refused that the others make no majority. */
function hasLost(state: Quorum, id: VoterId): boolean {
  const voters = votersOf(state, id)
  return voters.length - voterIn(state, id).refusals.length < majorityOf(voters)
}

const isUnasked = (state: Quorum, from: VoterId, to: VoterId): boolean => {
  const { votes, refusals } = voterIn(state, from)
  return (
    isStanding(voterIn(state, from)) &&
    voterIn(state, from).isUp &&
    voterIn(state, to).isUp &&
    !votes.includes(to) &&
    !refusals.includes(to) &&
    votersOf(state, from).includes(to) &&
    hasListedDisk(state, from, to) &&
    !hasLost(state, from)
  )
}

/** Whether a voter stands and can still ask somebody. */
const isAsking = (state: Quorum, id: VoterId): boolean =>
  votersOf(state, id).some((other) => other !== id && isUnasked(state, id, other) && reach(state, id, other))

/**
 * Whether a voter has no leader, and it is time to stand. A follower notices that it cannot fetch. Anybody else waits for a
 * random time, so that one is the first: here it is one that can win.
 */
function isWithoutLeader(kraft: Kraft, state: Quorum, id: VoterId): boolean {
  if (!canStand(kraft, state, id) || !isFirst(state, id)) return false
  const voter = voterIn(state, id)
  // To ask for pre-votes does no harm. Without them, a voter that cannot win would only end the epoch of others.
  if (voter.role === "follower" && kraft.rules.preVote === "on") return !isLed(state, id)
  // A voter that stands does not wait for answers of voters that it cannot reach.
  if (isLed(state, id) || isAsking(state, id)) return false
  const voters = votersOf(state, id)
  const others = voters.filter((other) => other !== id && reachesVoter(state, id, other))
  const supporters = others.filter((other) => isAsGood(lastOf(state, id), lastOf(state, other)) && !isLed(state, other))
  return (
    supporters.length + (voters.includes(id) ? 1 : 0) >= majorityOf(voters) &&
    !inReach(state, id).some((other) => isAsking(state, other))
  )
}

/** All other controllers that one reaches. A removed one can still stand, and can ask the same voters. */
const inReach = (state: Quorum, id: VoterId): readonly VoterId[] =>
  Object.keys(state.quorum)
    .map(Number)
    .filter((other) => other !== id && reach(state, id, other))

/** Whether a voter leads, or can fetch from its leader. */
function isLed(state: Quorum, id: VoterId): boolean {
  const { leader, epoch } = voterIn(state, id)
  if (leader === null || !reach(state, id, leader)) return false
  return voterIn(state, leader).role === "leader" && voterIn(state, leader).epoch === epoch
}

/** Whether a voter need not wait for another one that was elected, or that has begun to ask for votes. */
function isFirst(state: Quorum, id: VoterId): boolean {
  const { role: own, epoch, isEarly } = voterIn(state, id)
  if (own === "candidate" || isEarly) return true
  return !inReach(state, id).some((other) => {
    const { role, epoch: known } = voterIn(state, other)
    return role === "leader" ? known >= epoch : role === "candidate" && isAsking(state, other)
  })
}

/** A leader, and a follower that has fetched from its leader, say no to pre-votes. */
const isContent = ({ role, hasFetched }: Voter): boolean => role === "leader" || (role === "follower" && hasFetched)

/** A voter asks for pre-votes first, and for votes in the next epoch after that (QuorumState.transitionToProspective). */
function stand(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId, isEarly: boolean): void {
  if (kraft.rules.preVote === "off") {
    becomeCandidate(kraft, draft, id, isEarly)
    return
  }
  const { epoch, votedFor, leader } = voterIn(draft as KraftCluster, id)
  change(draft, id, { role: "prospective", epoch, votedFor, leader, isEarly, votes: [id] })
  count(kraft, draft, id)
}

function becomeCandidate(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId, isEarly: boolean): void {
  const epoch = voterIn(draft as KraftCluster, id).epoch + 1
  change(draft, id, { role: "candidate", epoch, votedFor: id, leader: null, isEarly, votes: [id] })
  count(kraft, draft, id)
}

/** Counts the answers so far. A voter that has lost waits until it is time to stand again. */
function count(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId): void {
  const { votes, role, isEarly } = voterIn(draft as KraftCluster, id)
  const voters = votersOf(draft as KraftCluster, id)
  const hasWon = votes.filter((voter) => voters.includes(voter)).length >= majorityOf(voters)
  if (hasWon && role === "prospective") becomeCandidate(kraft, draft, id, isEarly)
  else if (hasWon) lead(kraft, draft, id)
  else if (role === "prospective" && hasLost(draft as KraftCluster, id))
    Object.assign(draft.quorum[id] as Draft<Voter>, { role: "unattached", ...noAnswers() })
}

/** Whether a voter says yes in the epoch of the request (QuorumState.canGrantVote). */
function grants({ rules }: Kraft, state: Quorum, to: VoterId, from: VoterId, isPreVote: boolean): boolean {
  const voter = voterIn(state, to)
  const isGood = rules.votes === "forAnyLog" || isAsGood(lastOf(state, from), lastOf(state, to))
  if (isPreVote) return isGood && !isContent(voter)
  if (voter.role !== "unattached" && voter.role !== "prospective") return false
  return voter.votedFor === null ? isGood && voter.leader === null : voter.votedFor === from
}

/** Whether a request without an answer leaves a mark. */
function changesByVote(kraft: Kraft, state: Visible<KraftCluster>, from: VoterId, to: VoterId): boolean {
  const [asking, asked] = [voterIn(state, from), voterIn(state, to)]
  if (asked.epoch !== asking.epoch) return asked.epoch < asking.epoch
  const isVote = asking.role === "candidate" && asked.votedFor === null
  return isVote && grants(kraft, state as KraftCluster, to, from, false)
}

function exchangeVote(kraft: Kraft, draft: Draft<KraftCluster>, from: VoterId, to: VoterId): void {
  const state = draft as KraftCluster
  const { epoch, role } = voterIn(state, from)
  const isHeard = connected(state.links, controllerName(from), controllerName(to))
  const { epoch: known, leader } = voterIn(state, to)
  if (known > epoch) {
    if (isHeard && leader !== null && leader !== from) follow(draft, from, leader, known)
    else if (isHeard) enterEpoch(draft, from, known)
    return
  }
  if (known < epoch) enterEpoch(draft, to, epoch)
  const isGranted = grants(kraft, state, to, from, role === "prospective")
  const asked = draft.quorum[to] as Draft<Voter>
  if (isGranted && role === "candidate") asked.votedFor = from
  if (!isHeard) return
  const asking = draft.quorum[from] as Draft<Voter>
  if (isGranted) asking.votes.push(to)
  else asking.refusals.push(to)
  count(kraft, draft, from)
}
