import { type Action, action } from "../../../../engine/model.ts"
import type { Kafka } from "../../config.ts"
import { replicaName } from "../../names.ts"
import { sendNextRequest } from "../../replica/follower.ts"
import { truncateToRange } from "../../replica/out-of-range.ts"
import { serveLogRange } from "../../replica/serve-follower.ts"
import type { ReplicaPair } from "../../replica/state.ts"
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

/** A follower whose fetch offset was out of range asks where the leader's log starts and ends. */
export function listOffsetsActions(kafka: Kafka): Action<DataPlane>[] {
  const pairs = followersAndLeaders(kafka)

  const handleListOffsets = action<DataPlane, ReplicaPair>("HandleListOffsets", {
    kind: "protocol",
    cites: ["kafka.offset-out-of-range", "kafka.fetch-validation"],
    choices: pairs,
    guard: (state, { follower, leader, partition }) =>
      findMessage(state, follower, leader, "ListOffsets", partition) !== undefined &&
      canDeliver(state, follower, leader),
    effect(draft, { follower, leader, partition }) {
      const request = takeMessage(draft, follower, leader, "ListOffsets", partition)
      respond(draft, { follower, leader, partition }, request, {
        kind: "ListOffsetsResponse",
        partition,
        leaderEpoch: request.leaderEpoch,
        result: serveLogRange(kafka.behaviour, draft.replicas[replicaName(leader, partition)] ?? null, request),
      })
    },
  })

  const handleListOffsetsResponse = action<DataPlane, ReplicaPair>("HandleListOffsetsResponse", {
    kind: "protocol",
    cites: ["kafka.offset-out-of-range", "kafka.full-truncation", "kafka.producer-snapshot"],
    choices: pairs,
    guard: (state, { follower, leader, partition }) =>
      findMessage(state, leader, follower, "ListOffsetsResponse", partition) !== undefined &&
      canDeliver(state, leader, follower),
    effect(draft, { follower, leader, partition }) {
      const response = takeMessage(draft, leader, follower, "ListOffsetsResponse", partition)
      const { leaderEpoch, result } = response
      const replica = findAwaitingReplica(draft, { follower, leader, partition }, "outOfRange", response)
      if (replica === null) return
      if (leaderEpoch !== null && leaderEpoch !== replica.leaderEpoch) return
      replica.fetcher = { state: "fetching", awaiting: false }
      if ("error" in result) {
        if (result.error === "FENCED_LEADER_EPOCH") replica.fetcher.state = "fenced"
        return
      }
      truncateToRange(kafka, replica, { follower, partition }, result)
      sendNextRequest(kafka, draft, follower, partition)
    },
  })

  return [
    receiving(kafka, "ListOffsets", handleListOffsets),
    receiving(kafka, "ListOffsetsResponse", handleListOffsetsResponse),
  ]
}
