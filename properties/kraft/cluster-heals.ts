import { type AfterHealing, afterHealing, type Where } from "../../src/engine/index.ts"
import { committedVersion, type KraftCluster } from "../../src/model/kraft/index.ts"
import { reassignment } from "../kafka/situations.ts"
import { brokersWithDisk, upBrokers } from "../kafka/stored-partitions.ts"
import { brokersHeal, partOfClusterHeals } from "../kafka/unhealed-brokers.ts"

const metadataSpreads = afterHealing<KraftCluster>({
  name: "metadata-spreads",
  ...partOfClusterHeals,
  says: "Once faults stop, an active controller commits all metadata, and every running broker reads it",
  cites: ["kraft.metadata-delta", "kraft.unfencing", "kraft.election", "kraft.failed-directory"],
  broken(state) {
    const { committed, versions } = state.metadataLog
    const { voter, isActive } = state.controller
    if (voter === null || isActive === false) return { what: "no active controller" }
    if (versions.at(-1)?.offset !== committed) return { what: "metadata that is never committed", committed }
    const late = upBrokers(state).find((broker) => state.followers[broker]?.position !== committed)
    return late === undefined
      ? null
      : { what: "a broker that lacks metadata", broker: late, position: state.followers[late]?.position, committed }
  },
})

const reassignmentsWaitOnlyForNewReplicas = afterHealing<KraftCluster>({
  name: "reassignments-wait-only-for-new-replicas",
  exercisedBy: reassignment,
  ...partOfClusterHeals,
  says: "Once faults stop, a reassignment completes if the partition has a leader and the new replicas run. Only one that lowers the replication factor may wait for the others",
  cites: ["kraft.reassignment"],
  broken: findStuckReassignment,
})

/** The parts of `cluster-heals` with KRaft. */
export const clusterHealsParts: readonly AfterHealing<KraftCluster>[] = [
  metadataSpreads,
  ...brokersHeal,
  reassignmentsWaitOnlyForNewReplicas,
]

/** A replica that stays can be missing forever. Unless there will be fewer replicas, nothing waits for it. */
function findStuckReassignment(state: KraftCluster): Where | null {
  for (const [partition, { leader, adding, removing, replicas }] of Object.entries(
    committedVersion(state).metadata.partitions,
  )) {
    const up = brokersWithDisk(state, { partition })
    const isDue = leader !== null && adding.every((broker) => up.includes(broker)) && adding.length >= removing.length
    if (adding.length > 0 && isDue)
      return { what: "a reassignment that waits for nothing", partition, replicas, adding }
  }
  return null
}
