import { type Action, action } from "../../../engine/model.ts"
import { carries, connected } from "../../network/channels.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { becomeFollower, enterEpoch } from "./leadership.ts"
import { awaitsVote, canStand, isFirst, isWithoutLeader } from "./timing.ts"
import { changesByVote, exchangeVote, startElection } from "./vote.ts"
import { controllerName, isCampaigning, listsVoter, type VoterChoice, type VoterId, voterIn } from "./voters.ts"

interface Exchange {
  readonly from: VoterId
  readonly to: VoterId
}

/** Voters elect a leader. A request and its response are one step. */
export function electionActions(kraft: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] {
  const voters: readonly VoterChoice[] = ids.map((voter) => ({ voter }))
  const pairs: readonly Exchange[] = ids.flatMap((from) => ids.flatMap((to) => (to === from ? [] : { from, to })))
  const cites = [
    "kraft.vote",
    "kraft.pre-vote",
    "kraft.removed-voter",
    "kraft.observer-election",
    "kraft.observer-pre-vote",
  ]

  const standForElection = action<KraftCluster, VoterChoice>("StandForElection", {
    kind: "protocol",
    cites,
    choices: voters,
    guard: (state, { voter }) => isWithoutLeader(kraft, state, voter),
    effect: (draft, { voter }) => startElection(kraft, draft, voter, false),
  })

  const timeOutEarly = action<KraftCluster, VoterChoice>("TimeOutEarly", {
    kind: "fault",
    spends: "electionTimeouts",
    cites,
    choices: voters,
    guard: (state, { voter }) => canStand(kraft, state, voter) && !isCampaigning(voterIn(state, voter)),
    effect: (draft, { voter }) => startElection(kraft, draft, voter, true),
  })

  const requestVote = action<KraftCluster, Exchange>("RequestVote", {
    kind: "protocol",
    cites,
    choices: pairs,
    guard: (state, { from, to }) =>
      awaitsVote(kraft, state, from, to) &&
      isFirst(kraft, state, from) &&
      carries(state.links, controllerName(from), controllerName(to)) &&
      (connected(state.links, controllerName(from), controllerName(to)) || changesByVote(kraft, state, from, to)),
    effect: (draft, { from, to }) => exchangeVote(kraft, draft, from, to),
  })

  /** A leader tells voters that it leads, until they follow it (BeginQuorumEpoch). */
  const announceLeader = action<KraftCluster, Exchange>("AnnounceLeader", {
    kind: "protocol",
    cites: ["kraft.leader-announcement", "kraft.static-voters"],
    choices: pairs,
    guard(state, { from, to }) {
      const leader = voterIn(state, from)
      const other = voterIn(state, to)
      if (leader.role !== "leader" || !leader.isUp || !other.isUp || other.role === "leader") return false
      if (!carries(state.links, controllerName(from), controllerName(to))) return false
      // A controller that the leader does not list finds it by a request of its own.
      if (!listsVoter(state, from, to) && !listsVoter(state, to, from)) return false
      if (other.epoch > leader.epoch) return carries(state.links, controllerName(to), controllerName(from))
      return other.epoch < leader.epoch || (other.role !== "follower" && other.role !== "resigned")
    },
    effect(draft, { from, to }) {
      const leader = voterIn(draft, from)
      const other = voterIn(draft, to)
      if (other.epoch > leader.epoch) enterEpoch(draft, from, other.epoch)
      else becomeFollower(draft, to, from, leader.epoch)
    },
  })

  return [standForElection, timeOutEarly, requestVote, announceLeader]
}
