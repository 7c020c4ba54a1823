/** What a controller does when a message names an epoch and its leader (KafkaRaftClient.maybeHandleCommonResponse). */

import type { Draft } from "immer"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { becomeFollower, enterEpoch, fail } from "./leadership.ts"
import { type VoterId, voterIn, votersOf } from "./voters.ts"

/**
 * Every response has the epoch of its sender, and the leader that the sender knows. Returns whether that was news to
 * the receiver, which then ignores the rest of the response.
 *
 * `id` is the receiver. A sender that `lacksLeaderEndpoint` names the leader without its address, which the receiver
 * can then find only among its own voters. `fail` ends the receiver's process with an exception.
 */
export function learnFromResponse(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId, sender: VoterId): boolean {
  const own = voterIn(draft, id)
  const { epoch, leader, lacksLeaderEndpoint } = voterIn(draft, sender)
  const isLater = epoch > own.epoch
  if (!isLater && (epoch < own.epoch || own.leader !== null || leader === null)) return false
  if (leader === null) enterEpoch(draft, id, epoch)
  else if (leader === id) fail(draft, id, "forgottenLeadership")
  else if (!lacksLeaderEndpoint || votersOf(draft, id).includes(leader)) becomeFollower(draft, id, leader, epoch)
  else if (failsWithoutEndpoint(kraft)) fail(draft, id, "unknownEndpoints")
  else if (isLater) enterEpoch(draft, id, epoch)
  else return false
  return true
}

/** EndQuorumEpoch lacks the endpoint of its sender, so the receiver looks it up among its voters. */
export function learnFromResignation(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId, leader: VoterId): void {
  if (!votersOf(draft, id).includes(leader) && failsWithoutEndpoint(kraft)) fail(draft, id, "unknownEndpoints")
  else becomeFollower(draft, id, leader, voterIn(draft, leader).epoch)
}

/** A bug of all releases with a dynamic quorum (KafkaRaftClient.transitionToFollower). */
const failsWithoutEndpoint = ({ rules }: Kraft): boolean => rules.unknownEndpoints === "fails"
