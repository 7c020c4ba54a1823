import { withMorePartitions } from "../../../src/model/kraft/controller/topics.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { defineApi, forwardToController } from "../api.ts"
import { topicsAt } from "../topic-index.ts"
import { checkPartitionLimit } from "../topics.ts"

export const serveCreatePartitions = defineApi("CreatePartitions", [0, 3], ({ topics, validateOnly }, context) => ({
  results: [...groupBy(topics, ({ name }) => name)].map(([name, [{ count, assignments }, twice]]) => ({
    name,
    ...forwardToController(context, () => {
      if (twice) return ["INVALID_REQUEST", "the request names the topic twice"]
      const { driver } = context.server
      const before = topicsAt(context.server).byName.get(name)?.partitions.length
      if (before === undefined) return "UNKNOWN_TOPIC_OR_PARTITION"
      if (count <= before) return ["INVALID_PARTITIONS", `the topic has ${before} partitions already`]
      if (assignments !== null && assignments.length !== count - before) return "INVALID_REPLICA_ASSIGNMENT"
      const refused = checkPartitionLimit(context.server, count - before)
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
