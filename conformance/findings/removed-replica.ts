import type { RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { reproduceTraceFinding, type TraceFinding } from "./trace-finding.ts"

/**
 * A replica that a reassignment removes stays eligible to lead, although its broker deletes it. If the partition comes back
 * to that broker, it can lead at once with an empty log.
 */
export const removedReplicaTrace: TraceFinding = {
  name: "removed-replica",
  columns: ["leader", "replicas", "ISR", "eligible"],
  // The plan expects eligible replicas, so the control run is not compared with it.
  control: (_trace, { plannedMoves }) => ({
    plannedMoves: plannedMoves.map(({ expected: _, ...plannedMove }) => plannedMove),
    features: { "eligible.leader.replicas.version": 0 },
  }),
}

export const removedReplica: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka loses all records of a partition that moves away from a broker and back.",
  control: "the same steps without eligible leader replicas (KIP-966), and nothing is lost",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt) => reproduceTraceFinding(removedReplicaTrace, attempt),
}
