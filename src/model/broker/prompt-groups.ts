/**
 * The configuration key `prompt` makes a search smaller: the actions that it selects happen as soon as they are
 * possible, instead of at any later time. These are the actions of brokers and clients for each of its values. `from`
 * names the channels whose messages a group of actions handles.
 */
import type { PromptGroup } from "../network/prompt-groups.ts"
import type { DataPlane } from "./state.ts"

/** How a fetch continues once the leader has handled the request, and how a follower retries. */
const fetchResponses: readonly PromptGroup<DataPlane>[] = [
  {
    from: "fetchChannels",
    actions: [
      "HandleFetchResponse",
      "HandleOffsetsForLeaderEpoch",
      "HandleOffsetsForLeaderEpochResponse",
      "HandleListOffsets",
      "HandleListOffsetsResponse",
    ],
  },
  { from: null, actions: ["TruncateDiverged", "RetryFetch"] },
]

/** What brokers and clients can do at once, for each value of `prompt`. */
export const promptBetweenBrokersAndClients = {
  clients: [
    {
      from: "clientChannels",
      actions: [
        "HandleProduce",
        "HandleProduceResponse",
        "HandleConsumerFetch",
        "HandleConsumerFetchResponse",
        "HandleConsumerListOffsets",
        "HandleConsumerListOffsetsResponse",
        "HandleConsumerOffsetsForLeaderEpoch",
        "HandleConsumerOffsetsForLeaderEpochResponse",
        "HandleMetadata",
        "HandleMetadataResponse",
      ],
    },
  ],
  fetches: [{ from: "fetchChannels", actions: ["HandleFetch"] }, ...fetchResponses],
  fetchResponses,
  checkpoints: [{ from: null, actions: ["CheckpointHighWatermarks"] }],
} as const satisfies Record<string, readonly PromptGroup<DataPlane>[]>
