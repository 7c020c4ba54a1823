/**
 * Who may stand for election, and when. Real voters wait for random timeouts, so that one is usually the first. The model has no
 * clock, and has these limits instead. The fault `TimeOutEarly` lets a voter stand out of turn.
 */

import type { Kraft } from "../kraft.ts"
import { hasListedDisk, isVoter, reachesVoter } from "./directories.ts"
import { isElectionQuorum } from "./quorums.ts"
import { hasLost, isInvalidRequest, wouldSupport } from "./vote.ts"
import { skipsPreVote, standsAsObserver, standsUntilRemoved } from "./vote.variants.ts"
import {
  areConnected,
  isCampaigning,
  type KraftQuorumState,
  listsVoter,
  type VoterId,
  voterIn,
  votersOf,
} from "./voters.ts"

/** A controller can stand if its own log lists it as a voter, and it has not led this epoch. */
export function canStand(kraft: Kraft, state: KraftQuorumState, id: VoterId): boolean {
  const { isUp, role, votedFor } = voterIn(state, id)
  if (!isUp || role === "leader" || role === "resigned") return false
  if (standsAsObserver(kraft, { role, votedFor }) || standsUntilRemoved(kraft, state, id)) return true
  return isVoter(state, id)
}

/**
 * Whether a voter has no leader, and it is time to stand. A follower notices that it cannot fetch. Anybody else waits for a
 * random time, so that one is the first: here it is one that can win.
 */
export function isWithoutLeader(kraft: Kraft, state: KraftQuorumState, id: VoterId): boolean {
  if (!canStand(kraft, state, id) || !isFirst(kraft, state, id)) return false
  const voter = voterIn(state, id)
  // To ask for pre-votes does no harm. Without them, a voter that cannot win would only end the epoch of others.
  // A follower that has lost a pre-vote already grants those of others, so asking in vain again would change nothing.
  if (voter.role === "follower" && voter.refusals.length === 0 && !skipsPreVote(kraft)) return !hasLeader(state, id)
  // A voter that stands does not wait for responses of voters that it cannot reach.
  if (hasLeader(state, id) || isAsking(kraft, state, id)) return false
  const voters = votersOf(state, id)
  const others = voters.filter((other) => other !== id && reachesVoter(state, id, other))
  const supporters = others.filter((other) => wouldSupport(kraft, state, other, id) && !hasLeader(state, other))
  return (
    isElectionQuorum(kraft, id, voters, (other) => other === id || supporters.includes(other)) &&
    !findReachable(state, id).some((other) => isAsking(kraft, state, other))
  )
}

/**
 * Whether a voter need not wait for another one that was elected, or that has begun to ask for votes. A candidate never
 * waits, and neither does a voter that `TimeOutEarly` has started (`isEarly`).
 */
export function isFirst(kraft: Kraft, state: KraftQuorumState, id: VoterId): boolean {
  const { role: own, epoch, isEarly } = voterIn(state, id)
  if (own === "candidate" || isEarly) return true
  return !findReachable(state, id).some((other) => {
    const { role, epoch: known } = voterIn(state, other)
    // A leader announces itself only to its voters. Any other controller that asks for votes finds it by their responses.
    if (role === "leader") return known >= epoch && (own !== "prospective" || votersOf(state, other).includes(id))
    return role === "candidate" && isAsking(kraft, state, other)
  })
}

/** Whether a voter stands, and still needs the response of another one. */
export const awaitsVote = (kraft: Kraft, state: KraftQuorumState, from: VoterId, to: VoterId): boolean => {
  const { votes, refusals } = voterIn(state, from)
  return (
    isCampaigning(voterIn(state, from)) &&
    voterIn(state, from).isUp &&
    voterIn(state, to).isUp &&
    !votes.includes(to) &&
    !refusals.includes(to) &&
    votersOf(state, from).includes(to) &&
    hasListedDisk(state, from, to) &&
    !hasLost(kraft, state, from) &&
    // A voter does not enter the epoch of an invalid request, so its response is ignored.
    (voterIn(state, to).epoch >= voterIn(state, from).epoch || !isInvalidRequest(state, from))
  )
}

/** Whether a voter stands and can still ask somebody. */
const isAsking = (kraft: Kraft, state: KraftQuorumState, id: VoterId): boolean =>
  votersOf(state, id).some(
    (other) => other !== id && awaitsVote(kraft, state, id, other) && areConnected(state, id, other),
  )

/** All other controllers that reach one and list it. A removed one can still stand, and can ask the same voters. */
const findReachable = (state: KraftQuorumState, id: VoterId): readonly VoterId[] =>
  Object.keys(state.quorum)
    .map(Number)
    .filter((other) => other !== id && areConnected(state, id, other) && listsVoter(state, other, id))

/** Whether a voter leads, or reaches a leader that it follows or will follow again. */
export function hasLeader(state: KraftQuorumState, id: VoterId): boolean {
  const { leader, epoch, lacksLeaderEndpoint } = voterIn(state, id)
  if (leader === null || !areConnected(state, id, leader)) return false
  if (lacksLeaderEndpoint && !listsVoter(state, leader, id)) return false
  return voterIn(state, leader).role === "leader" && voterIn(state, leader).epoch === epoch
}
