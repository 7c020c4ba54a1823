import { partitionName } from "../../model/broker/names.ts"
import { withoutReassignment, withReplicas } from "../../model/kraft/controller/reassign.ts"
import { forwarded, serves } from "../api.ts"

export const serveAlterPartitionReassignments = serves("AlterPartitionReassignments", [0, 0], ({ topics }, at) => ({
  responses: topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas }) => {
      const { driver } = at.server
      const place = [driver.open.kraft.rules, driver.metadata, partitionName(name, partitionIndex)] as const
      return {
        partitionIndex,
        ...forwarded(at, () =>
          driver.administer(replicas ? withReplicas(...place, replicas) : withoutReassignment(...place)),
        ),
      }
    }),
  })),
}))
