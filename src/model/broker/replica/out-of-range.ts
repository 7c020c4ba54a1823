import type { Draft } from "immer"
import type { BrokerBehaviour, Kafka } from "../config.ts"
import type { LogRange } from "../messages.ts"
import type { Replica } from "../state.ts"
import { logEnd, restartLogAt } from "./log.ts"
import { distrustsDeletedEpochs } from "./serve-follower.variants.ts"
import { type FollowerId, truncateFollower } from "./truncation.ts"

/**
 * A follower whose fetch offset was out of range has learned where the leader's log starts and ends. If its own log is
 * longer, it truncates to the leader's end. If the leader has deleted records that the follower lacks, the follower
 * starts an empty log at the leader's start. Otherwise the leader has appended in the meantime, and the offset is in
 * range by now (AbstractFetcherThread.fetchOffsetAndTruncate).
 */
export function truncateToRange(kafka: Kafka, replica: Draft<Replica>, id: FollowerId, leader: LogRange): void {
  const { behaviour } = kafka
  if (leader.logEnd < logEnd(replica))
    truncateFollower(kafka, replica, id, { reason: "outOfRange", leaderLogEndOffset: leader.logEnd })
  else if (
    alwaysStartsOver(behaviour) ||
    leader.logStart > logEnd(replica) ||
    startsOverAtLogStart(behaviour, replica, leader)
  ) {
    restartLogAt(behaviour, replica, leader.logStart)
    if (leader.deletedBatches) replica.deletedBatches = leader.deletedBatches.map((batch) => ({ ...batch }))
  }
}

/**
 * A fix that no release has: a follower whose log ends exactly where the leader's starts has no record left to compare,
 * so it starts an empty log. The leader's part of the fix is `rejectsDeletedEpoch`.
 */
const startsOverAtLogStart = (behaviour: BrokerBehaviour, replica: Draft<Replica>, { logStart }: LogRange): boolean =>
  logStart > 0 && logStart === logEnd(replica) && distrustsDeletedEpochs(behaviour)

/** Before KAFKA-2143 a follower deleted its log even if its offset was in range by then. */
const alwaysStartsOver = ({ outOfRange }: BrokerBehaviour): boolean => outOfRange === "startsOver"
