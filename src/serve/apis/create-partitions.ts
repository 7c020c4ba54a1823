import { withMorePartitions } from "../../model/kraft/controller/topics.ts"
import { groupBy } from "../../support/collections.ts"
import { forwarded, serves } from "../api.ts"
import { topicsAt } from "../topic-index.ts"
import { overPartitionLimit } from "../topics.ts"

export const serveCreatePartitions = serves("CreatePartitions", [0, 3], ({ topics, validateOnly }, at) => ({
  results: [...groupBy(topics, ({ name }) => name)].map(([name, [{ count, assignments }, twice]]) => ({
    name,
    ...forwarded(at, () => {
      if (twice) return ["INVALID_REQUEST", "the request names the topic twice"]
      const { driver } = at.server
      const before = topicsAt(at.server).byName.get(name)?.partitions.length
      if (before === undefined) return "UNKNOWN_TOPIC_OR_PARTITION"
      if (count <= before) return ["INVALID_PARTITIONS", `the topic has ${before} partitions already`]
      if (assignments !== null && assignments.length !== count - before) return "INVALID_REPLICA_ASSIGNMENT"
      const refused = overPartitionLimit(at.server, count - before)
      if (refused !== null) return refused
      const decision = withMorePartitions(
        driver.kraft,
        driver.metadata,
        name,
        assignments?.map(({ brokerIds }) => brokerIds) ?? count - before,
      )
      return validateOnly && typeof decision !== "string" ? null : driver.administer(decision)
    }),
  })),
}))
