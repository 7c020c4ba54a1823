import { type Action, action } from "../../../../engine/model.ts"
import type { BrokerBehaviour, Kafka } from "../../config.ts"
import { replicaName } from "../../names.ts"
import { sendNextRequest } from "../../replica/follower.ts"
import { serveEpochEnd } from "../../replica/serve-follower.ts"
import type { ReplicaPair } from "../../replica/state.ts"
import { truncateFollower } from "../../replica/truncation.ts"
import type { DataPlane } from "../../state.ts"
import {
  canDeliver,
  findAwaitingReplica,
  findMessage,
  followersAndLeaders,
  receiving,
  respond,
  takeMessage,
} from "./channels.ts"

/**
 * From KIP-101 until KIP-595 a follower asked its leader where its last epoch ends, and truncated, before it fetched.
 */
export function offsetsForLeaderEpochActions(kafka: Kafka): Action<DataPlane>[] {
  const { behaviour } = kafka
  const pairs = followersAndLeaders(kafka)

  const handleOffsetsForLeaderEpoch = action<DataPlane, ReplicaPair>("HandleOffsetsForLeaderEpoch", {
    kind: "protocol",
    cites: ["kafka.end-offset-for-epoch", "kafka.fetch-validation"],
    choices: pairs,
    guard: (state, { follower, leader, partition }) =>
      findMessage(state, follower, leader, "OffsetsForLeaderEpoch", partition) !== undefined &&
      canDeliver(state, follower, leader),
    effect(draft, { follower, leader, partition }) {
      const request = takeMessage(draft, follower, leader, "OffsetsForLeaderEpoch", partition)
      const result = serveEpochEnd(behaviour, draft.replicas[replicaName(leader, partition)] ?? null, request)
      respond(draft, { follower, leader, partition }, request, {
        kind: "OffsetsForLeaderEpochResponse",
        partition,
        leaderEpoch: request.leaderEpoch,
        result,
      })
    },
  })

  const handleOffsetsForLeaderEpochResponse = action<DataPlane, ReplicaPair>("HandleOffsetsForLeaderEpochResponse", {
    kind: "protocol",
    cites: ["kafka.truncation", "kafka.epoch-end-response"],
    choices: pairs,
    guard: (state, { follower, leader, partition }) =>
      findMessage(state, leader, follower, "OffsetsForLeaderEpochResponse", partition) !== undefined &&
      canDeliver(state, leader, follower),
    effect(draft, { follower, leader, partition }) {
      const response = takeMessage(draft, leader, follower, "OffsetsForLeaderEpochResponse", partition)
      const { leaderEpoch, result } = response
      const replica = findAwaitingReplica(draft, { follower, leader, partition }, "truncating", response)
      if (replica === null) return
      const isOutdated = leaderEpoch !== null && leaderEpoch !== replica.leaderEpoch
      if (isOutdated && !takesOutdatedEpochEnd(behaviour)) return
      replica.fetcher.awaiting = false
      if ("error" in result) {
        if (result.error === "FENCED_LEADER_EPOCH") replica.fetcher.state = "fenced"
        return
      }
      // If the truncation is not complete, the fetcher stays in `truncating`, and next asks about an earlier epoch.
      if (truncateFollower(kafka, replica, { follower, partition }, { reason: "epochEnd", leaderEpochEnd: result.end }))
        replica.fetcher.state = "fetching"
      sendNextRequest(kafka, draft, follower, partition)
    },
  })

  return [
    receiving(kafka, "OffsetsForLeaderEpoch", handleOffsetsForLeaderEpoch),
    receiving(kafka, "OffsetsForLeaderEpochResponse", handleOffsetsForLeaderEpochResponse),
  ]
}

/** Older followers truncated by a response from an earlier leader epoch. */
const takesOutdatedEpochEnd = ({ epochEndResponse }: BrokerBehaviour): boolean => epochEndResponse === "taken"
