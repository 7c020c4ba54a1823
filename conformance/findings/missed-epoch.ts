import { listEvents } from "../../src/engine/random/generate/retime.ts"
import { runEvents, startDryRun } from "../../tools/real/reproduce/dry-run.ts"
import { numberSteps } from "../../tools/real/reproduce/events.ts"
import { brokerOf } from "../../tools/real/reproduce/pause-events.ts"
import { createReleaseModel } from "../../tools/real/reproduce/release-model.ts"
import { searchPauses } from "../../tools/real/reproduce/search-pauses.ts"
import type { RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { missedEpochWithZooKeeper } from "./missed-epoch-zookeeper.ts"
import { reproduceTraceFinding, type TraceFinding } from "./trace-finding.ts"

const firstLeader = 2

/**
 * A leader that misses an epoch keeps what it knew of its followers. So it can acknowledge a record that a follower has
 * removed, and the record is lost with the leader.
 */
export const missedEpochTrace: TraceFinding = {
  name: "missed-epoch",
  columns: ["leader", "epoch", "ISR"],
  control(trace, { cluster }) {
    const setting = createReleaseModel(trace, cluster.release)
    const all = searchPauses(setting, listEvents(trace.model, numberSteps(trace.data.steps))) ?? []
    const events = all.filter((event) => event.step !== null || brokerOf(event) !== firstLeader)
    return { plannedMoves: runEvents(setting, startDryRun(setting), events, []).plannedMoves }
  },
}

export const missedEpoch: ReproducibleFinding<RecordedFindingResult> = {
  says: "Real Kafka loses a record that it acknowledged with acks=all and min.insync.replicas=2.",
  control: "the same steps, but the leader misses no epoch, and nothing is lost",
  releases: ["kafka-4.4.0", "kafka-3.9.1"],
  reproduce: (attempt) =>
    attempt.release === "kafka-3.9.1"
      ? missedEpochWithZooKeeper(attempt)
      : reproduceTraceFinding(missedEpochTrace, attempt),
}
