import type { BrokerId, PartitionName } from "../../../src/model/broker/ids.ts"
import { partitionName } from "../../../src/model/broker/names.ts"
import type { ControllerDecision } from "../../../src/model/kraft/controller/decision.ts"
import { withoutReassignment, withReplicas } from "../../../src/model/kraft/controller/reassign.ts"
import { defineApi, forwardToController } from "../api.ts"

export const serveAlterPartitionReassignments = defineApi("AlterPartitionReassignments", [0, 1], (request, context) => {
  const { topics, allowReplicationFactorChange } = request
  if (topics.length === 0) return {}
  const { driver } = context.server
  function decide(partition: PartitionName, replicas: readonly BrokerId[] | null): ControllerDecision {
    const { kraft, metadata } = driver
    if (replicas === null) return withoutReassignment(kraft.rules, metadata, partition)
    const decision = withReplicas(kraft.rules, metadata, partition, replicas)
    const before = metadata.partitions[partition]
    if (typeof decision === "string" || before === undefined || allowReplicationFactorChange) return decision
    // During a reassignment, `replicas` also has those that are being removed, which do not count for the replication factor.
    return before.replicas.length - before.removing.length === replicas.length ? decision : "INVALID_REPLICATION_FACTOR"
  }
  return {
    allowReplicationFactorChange,
    responses: topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map(({ partitionIndex, replicas }) => ({
        partitionIndex,
        ...forwardToController(context, () => driver.administer(decide(partitionName(name, partitionIndex), replicas))),
      })),
    })),
  }
})
