import { whileFaultsStay } from "../../src/engine/index.ts"
import type { ClusterState } from "../../src/model/zk-mode/index.ts"
import { reassignment } from "../kafka/situations.ts"
import { storedPartitions } from "../kafka/stored-partitions.ts"
import { findOpenReassignment } from "../kafka/unhealed-brokers.ts"

/** Kafka violates this property if a target broker is down. A reassignment has no timeout. */
export const reassignmentsEnd = whileFaultsStay<ClusterState>({
  name: "reassignments-end",
  exercisedBy: reassignment,
  says: "While faults last, every reassignment eventually ends",
  cites: ["kafka.reassignment"],
  broken: (state) =>
    storedPartitions(state)
      .map(findOpenReassignment)
      .find((where) => where !== null) ?? null,
})
