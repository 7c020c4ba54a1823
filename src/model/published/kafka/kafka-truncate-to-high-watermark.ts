import type { Model } from "../../../engine/model.ts"
import type { PublishedConfig } from "./config.ts"
import { becomeFollower } from "./follower.ts"
import type { PublishedState } from "./state.ts"
import { toOwnHighWatermark } from "./truncation.ts"
import { createUnfencedModel } from "./unfenced.ts"

/** KafkaTruncateToHighWatermark: Kafka before 0.11. */
export const kafkaTruncateToHighWatermark = (config: PublishedConfig): Model<PublishedState> =>
  createUnfencedModel("kafka/published/kafka-truncate-to-high-watermark", config, (choices) =>
    becomeFollower(choices, {
      name: "BecomeFollowerTruncateToHighWatermark",
      cites: ["published.truncate-to-high-watermark"],
      truncatesTo: toOwnHighWatermark,
    }),
  )
