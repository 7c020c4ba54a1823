import { isBeingReassigned } from "../../../src/model/broker/decisions/reassignment.ts"
import { indexOf, partitionName, topicOf } from "../../../src/model/broker/names.ts"
import { groupBy } from "../../../src/support/collections.ts"
import { defineApi, forwardToController } from "../api.ts"

export const serveListPartitionReassignments = defineApi(
  "ListPartitionReassignments",
  [0, 0],
  ({ topics }, context) => {
    const asked =
      topics &&
      new Set(
        topics.flatMap(({ name, partitionIndexes }) => partitionIndexes.map((index) => partitionName(name, index))),
      )
    const moving = Object.entries(context.server.driver.metadata.partitions).filter(
      ([partition, stored]) => isBeingReassigned(stored) && (asked?.has(partition) ?? true),
    )
    // The controller has nothing to decide here. `forwardToController` only adds the error of a broker that cannot reach it.
    return {
      ...forwardToController(context, () => null),
      topics: [...groupBy(moving, ([partition]) => topicOf(partition))].map(([name, own]) => ({
        name,
        partitions: own.map(([partition, { replicas, adding, removing }]) => ({
          partitionIndex: indexOf(partition),
          replicas,
          addingReplicas: adding,
          removingReplicas: removing,
        })),
      })),
    }
  },
)
