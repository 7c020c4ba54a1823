/**
 * How KRaft controllers learn of a new quorum leader, or of its resignation. A voter is told by BeginQuorumEpoch or
 * EndQuorumEpoch. A controller that is not among the leader's voters finds the leader by fetching from its bootstrap
 * servers. Each exchange is one step, which is possible only if it changes one of the two controllers.
 */
import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import { carries } from "../../network/channels.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { becomeFollower, fail } from "./leadership.ts"
import { fetchFrom, noteFetch } from "./replication.ts"
import { learnFromResignation, learnFromResponse } from "./responses.ts"
import {
  areConnected,
  controllerName,
  type Exchange,
  type KraftQuorumState,
  listPairs,
  listsVoter,
  type VoterId,
  voterIn,
  votersOf,
} from "./voters.ts"

/** Controllers learn who leads, or has led, an epoch. */
export function announcementActions(kraft: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] {
  const choices = listPairs(ids)

  /** A leader tells its voters that it leads, until they follow it (BeginQuorumEpoch). Any other controller has to ask. */
  const announceLeader = action<KraftCluster, Exchange>("AnnounceLeader", {
    kind: "protocol",
    cites: ["kraft.leader-announcement", "kraft.leader-discovery", "kraft.static-voters"],
    choices,
    guard(state, { from, to }) {
      if (voterIn(state, from).role !== "leader" || !reaches(state, from, to)) return false
      return votersOf(state, from).includes(to) ? changesByAnnouncement(state, from, to) : looksFor(state, to, from)
    },
    effect(draft, { from, to }) {
      // A receiver in a later epoch tells the leader of that epoch. A voter, or a controller in an earlier epoch,
      // follows. What remains is a non-voter of the same epoch, whose fetch from a bootstrap server has reached the
      // leader.
      const { epoch } = voterIn(draft, from)
      if (voterIn(draft, to).epoch > epoch) learnFromResponse(kraft, draft, from, to)
      else if (voterIn(draft, to).epoch < epoch || votersOf(draft, from).includes(to))
        becomeFollower(draft, to, from, epoch)
      else fetchUnattached(kraft, draft, to, from)
    },
  })

  /** A leader that has resigned tells its voters (EndQuorumEpoch). One that did not know it as the leader now does. */
  const announceResignation = action<KraftCluster, Exchange>("AnnounceResignation", {
    kind: "protocol",
    cites: ["kraft.resignation", "kraft.unknown-endpoints"],
    choices,
    guard(state, { from, to }) {
      const { role, epoch, told } = voterIn(state, from)
      if (role !== "resigned" || told.includes(to) || !reaches(state, from, to) || !votersOf(state, from).includes(to))
        return false
      const other = voterIn(state, to)
      return other.epoch < epoch || (other.epoch === epoch && other.leader === null)
    },
    effect: (draft, { from, to }) => learnFromResignation(kraft, draft, to, from),
  })

  return [announceLeader, announceResignation]
}

const reaches = (state: KraftQuorumState, from: VoterId, to: VoterId): boolean =>
  voterIn(state, from).isUp && voterIn(state, to).isUp && carries(state.links, controllerName(from), controllerName(to))

/**
 * Whether BeginQuorumEpoch changes either controller. A voter ignores it if it can already reach that leader
 * (KafkaRaftClient.maybeTransition). From a later epoch it rejects it, which matters only if the response arrives.
 */
function changesByAnnouncement(state: KraftQuorumState, from: VoterId, to: VoterId): boolean {
  const { epoch } = voterIn(state, from)
  const other = voterIn(state, to)
  if (other.epoch > epoch) return reaches(state, to, from)
  return other.epoch < epoch || other.leader === null || other.lacksLeaderEndpoint === true
}

/**
 * Whether a controller that is not among the leader's voters would find that leader now. Without a leader to fetch
 * from, a controller fetches from its bootstrap servers. Such a fetch ends no leadership. `lacksLeaderEndpoint` means
 * that it has restarted and knows the leader's id, but not its address.
 */
function looksFor(state: KraftQuorumState, id: VoterId, leader: VoterId): boolean {
  if (!areConnected(state, id, leader) || !listsVoter(state, id, leader)) return false
  const { role, epoch, lacksLeaderEndpoint, failure } = voterIn(state, id)
  if (epoch < voterIn(state, leader).epoch) return role === "unattached" || role === "follower"
  // To fail again after each restart would show nothing new, and the run would never settle.
  if (lacksLeaderEndpoint && failure === "unattachedFetch") return false
  return epoch === voterIn(state, leader).epoch && role === "unattached"
}

/** In the leader's own epoch that fetch is valid, so its response also has records (KafkaRaftClient.handleFetchResponse). */
function fetchUnattached(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId, leader: VoterId): void {
  const { epoch, lacksLeaderEndpoint } = voterIn(draft, id)
  if (lacksLeaderEndpoint && failsAtFirstFetch(kraft)) {
    noteFetch(draft, id, leader)
    fail(draft, id, "unattachedFetch")
  } else {
    becomeFollower(draft, id, leader, epoch)
    fetchFrom(kraft, draft, leader, { voter: id, upTo: "next" })
  }
}

/** A bug of all releases with a dynamic quorum: only a controller that knows no leader becomes a follower at that response. */
const failsAtFirstFetch = ({ rules }: Kraft): boolean => rules.unattachedFetch === "fails"
