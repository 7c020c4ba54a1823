import { only } from "../../../../wire/kafka/messages.ts"
import type { Calls } from "../calls.ts"
import type { Link } from "../link.ts"
import { refusal } from "../refusal.ts"
import { timeOf, timestampOf } from "./records.ts"
import { isolationLevels } from "./routing.ts"

/** What a request has in place of a time, and since which version. */
const places = { latest: [-1, 0], earliest: [-2, 0], "largest time": [-3, 7] } as const

export const offsetCalls = (link: Link): Calls<"offsets" | "deleteRecords"> => ({
  async offsets({ partition, at, isolation }) {
    const [timestamp, since] = typeof at === "number" ? [timestampOf(link, at), 1] : places[at]
    const sending = { minVersion: Math.max(since, isolation === "read_committed" ? 2 : 0) }
    const topics = [{ name: link.topic, partitions: [{ partitionIndex: partition, timestamp }] }]
    const request = { isolationLevel: isolationLevels[isolation], topics, timeoutMs: link.brokers.timeout }
    const part = only(
      only((await link.call(link.leader(partition), "ListOffsets", request, sending)).topics).partitions,
    )
    const [offset = part.offset] = part.oldStyleOffsets
    return refusal(part.errorCode) ?? { offset, time: timeOf(link, part.timestamp) }
  },

  async deleteRecords({ partition, offset }) {
    const topics = [{ name: link.topic, partitions: [{ partitionIndex: partition, offset }] }]
    const answer = await link.call(link.leader(partition), "DeleteRecords", { topics, timeoutMs: link.brokers.timeout })
    const { errorCode, lowWatermark } = only(only(answer.topics).partitions)
    return refusal(errorCode) ?? { logStart: lowWatermark }
  },
})
