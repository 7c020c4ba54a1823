// Finds the schedule under which the model of a topic comes closest to one recorded round. Real servers race, so the
// fair schedule is only the first guess. A mismatch is reported only if none of the other schedules avoids it.

import type { RecordedRoundContext } from "../../../src/driver/instance/round-contexts.ts"
import { listDelays, lockOuts, type SettleSchedule } from "../../../src/driver/instance/schedules.ts"
import { prepareAttempts, type ScheduleAttempt, type TopicTracker } from "./attempt.ts"
import type { ObservationMismatch } from "./difference.ts"

/** What the model of a topic makes of a round. */
export interface FollowedRound extends ScheduleAttempt {
  /** How the fair schedule differed, if another one came closer. */
  readonly avoided?: ObservationMismatch["kind"]
}

/** Follows a round by the fair schedule. If that differs from the recording, it tries the schedules of `listDelays`. */
export function follow(tracker: TopicTracker, context: RecordedRoundContext): FollowedRound {
  const attempt = prepareAttempts(tracker, context)
  const { winner, round } = context
  const free = attempt({ winner })
  // The brokers that real Kafka has locked out, and this topic's model has not. Another topic may be the cause, so
  // `held` below has schedules that keep them out. In a schedule, `late` steps wait until nothing else can happen, and
  // `never` steps are not taken. `winner` is the next controller with ZooKeeper.
  const byOthers = round.lockedOut?.filter((broker) => !free.locksOut.includes(broker)) ?? []
  const delays = byOthers.length === 0 && free.mismatch === undefined ? [] : listDelays(free.trail)
  // A race can decide whether this topic locks a broker out.
  const inRaces = (byOthers.length === 0 ? [] : delays).map((late) => attempt({ winner, late }))
  const locksOut = [free, ...inRaces.filter(({ mismatch }) => mismatch?.kind !== "state")].flatMap(
    (one) => one.locksOut,
  )
  const held = byOthers.length === 0 ? [] : lockOuts(byOthers).map((never) => ({ winner, never }))
  const fair = findClosest(free, held, attempt)
  if (fair.mismatch === undefined) return { ...fair, locksOut }
  const delayed = [{ winner }, ...held].flatMap((schedule) => delays.map((late) => ({ ...schedule, late })))
  const best = findClosest(fair, delayed, attempt)
  return { ...best, locksOut, ...(best !== fair && { avoided: fair.mismatch.kind }) }
}

const costs = { state: 3, answer: 2, epoch: 1 } as const
const costOf = ({ mismatch }: ScheduleAttempt): number => (mismatch === undefined ? 0 : costs[mismatch.kind])

/** The first attempt that comes closest to the recording. */
function findClosest(
  first: ScheduleAttempt,
  schedules: readonly SettleSchedule[],
  attempt: (schedule: SettleSchedule) => ScheduleAttempt,
): ScheduleAttempt {
  let best = first
  for (const schedule of schedules) {
    if (best.mismatch === undefined) break
    const next = attempt(schedule)
    if (costOf(next) < costOf(best)) best = next
  }
  return best
}
