// Translates the model's ListOffsets and DeleteRecords requests into Kafka's protocol.

import { isolationLevels } from "../../../wire/kafka/field-codes.ts"
import { only } from "../../../wire/kafka/messages.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink } from "../link.ts"
import { toRejection } from "../refusal.ts"
import { timeOf, timestampOf } from "./records.ts"

/** What a request has in place of a time, and since which version. */
const places = { latest: [-1, 0], earliest: [-2, 0], "largest time": [-3, 7] } as const

export const createOffsetCalls = (link: KafkaRunLink): KafkaCalls<"offsets" | "deleteRecords"> => ({
  async offsets({ partition, at, isolation }) {
    const [timestamp, since] = typeof at === "number" ? [timestampOf(link, at), 1] : places[at]
    const sendOptions = { minVersion: Math.max(since, isolation === "read_committed" ? 2 : 0) }
    const topics = [{ name: link.topic, partitions: [{ partitionIndex: partition, timestamp }] }]
    const request = { isolationLevel: isolationLevels[isolation], topics, timeoutMs: link.brokers.timeout }
    const part = only(
      only((await link.call(link.leader(partition), "ListOffsets", request, sendOptions)).topics).partitions,
    )
    // Version 0 returns a list of offsets in place of one.
    const [offset = part.offset] = part.oldStyleOffsets
    return toRejection(part.errorCode) ?? { offset, time: timeOf(link, part.timestamp) }
  },

  async deleteRecords({ partition, offset }) {
    const topics = [{ name: link.topic, partitions: [{ partitionIndex: partition, offset }] }]
    const response = await link.call(link.leader(partition), "DeleteRecords", {
      topics,
      timeoutMs: link.brokers.timeout,
    })
    const { errorCode, lowWatermark } = only(only(response.topics).partitions)
    return toRejection(errorCode) ?? { logStart: lowWatermark }
  },
})
