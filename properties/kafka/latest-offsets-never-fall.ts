import { alwaysNext } from "../../src/engine/index.ts"
import { secondOffsetLookup } from "./situations.ts"
import { guaranteedBelow, type KafkaClusterState, mustStayAtLeader, storedPartitions } from "./stored-partitions.ts"

/** A consumer may start at the latest offset, or measure its lag by it. A change of leader must not send it back. */
export const latestOffsetsNeverFall = alwaysNext<KafkaClusterState>({
  name: "latest-offsets-never-fall",
  exercisedBy: secondOffsetLookup,
  says: "The latest offset that clients get for a partition never decreases, unless the topic was recreated or an in-sync replica lost data on disk",
  cites: ["kafka.latest-offset", "kafka.metadata-epoch"],
  broken(before, after) {
    const was = before.history.latestOffsets
    const is = after.history.latestOffsets
    if (was === is) return null
    for (const name in is) {
      const old = was[name]
      const now = is[name]
      if (!old || !now || old.topicId !== now.topicId || now.offset >= old.offset) continue
      const [client, partition] = name.split("/")
      const stored = storedPartitions(after).find((each) => each.partition === partition)
      // A loss explains a decrease only down to the first lost offset, and only if it can have reached the leader.
      if (
        stored?.topicId === now.topicId &&
        (now.offset < guaranteedBelow(after, stored) || mustStayAtLeader(after, stored, old))
      )
        return { client, partition, latest: now.offset, before: old.offset }
    }
    return null
  },
})
