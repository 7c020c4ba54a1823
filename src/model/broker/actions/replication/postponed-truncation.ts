import { type Action, action } from "../../../../engine/model.ts"
import type { Kafka } from "../../config.ts"
import { isUp } from "../../liveness.ts"
import { replicaName } from "../../names.ts"
import { postponesTruncation } from "../../replica/fetch-result.variants.ts"
import { sendNextRequest } from "../../replica/follower.ts"
import type { ReplicaPair } from "../../replica/state.ts"
import { truncateFollower } from "../../replica/truncation.ts"
import type { DataPlane } from "../../state.ts"

/**
 * Older versions truncated a moment after they had received the diverging response. Current Kafka does both in one
 * step.
 */
export function postponedTruncationActions(kafka: Kafka): Action<DataPlane>[] {
  const { brokers, partitions, behaviour } = kafka
  if (!postponesTruncation(behaviour)) return []

  const truncateDiverged = action<DataPlane, Pick<ReplicaPair, "follower" | "partition">>("TruncateDiverged", {
    kind: "protocol",
    cites: ["kafka.fetch-response", "kafka.truncation", "kafka.late-truncation"],
    choices: brokers.flatMap((follower) => partitions.map((partition) => ({ follower, partition }))),
    guard(state, { follower, partition }) {
      const replica = state.replicas[replicaName(follower, partition)]
      if (!isUp(state, follower)) return false
      return replica?.fetcher?.state === "diverged" || replica?.truncatesTo !== undefined
    },
    effect(draft, { follower, partition }) {
      const replica = draft.replicas[replicaName(follower, partition)]
      // Both fields hold the epoch end from the response. `fetcher.diverging` is lost when the replica's role changes.
      // `truncatesTo` outlasts that, for the releases that truncated even then.
      const diverging = replica?.truncatesTo ?? replica?.fetcher?.diverging
      if (!replica || diverging === undefined) return
      truncateFollower(kafka, replica, { follower, partition }, { reason: "epochEnd", leaderEpochEnd: diverging })
      delete replica.truncatesTo
      if (replica.fetcher?.state !== "diverged") return
      replica.fetcher = { state: "fetching", awaiting: false }
      sendNextRequest(kafka, draft, follower, partition)
    },
  })

  return [truncateDiverged]
}
