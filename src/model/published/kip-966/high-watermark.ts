import { answerProducers, consume } from "./acknowledgements.ts"
import type { Kip966Config } from "./config.ts"
import {
  type Broker,
  type BrokerId,
  type Brokers,
  brokerIn,
  type FollowerState,
  type Kip966Draft,
  leoOf,
} from "./state.ts"

type Waiting = Pick<Kip966Config, "minIsr" | "highWatermark">

/**
 * The high watermark that the log ends of the followers allow: the offset after the last record that the whole maximal ISR
 * has. It is 1 if a member has not fetched yet.
 */
export function committedEnd(
  leader: BrokerId,
  leo: number,
  maximalIsr: Brokers,
  replicaState: Readonly<Record<BrokerId, FollowerState>>,
): number {
  const ends = maximalIsr.filter((id) => id !== leader).map((id) => replicaState[id]?.leo ?? 1)
  return Math.min(leo, ...ends)
}

/** Raises a leader's high watermark. A smaller one is ignored, and so is any while the ISR is too small. */
export function raiseHighWatermark(
  draft: Kip966Draft,
  id: BrokerId,
  isr: Brokers,
  to: number,
  { minIsr, highWatermark }: Waiting,
): void {
  const leader = brokerIn(draft, id)
  const from = leader.hwm
  if (to <= from || (highWatermark === "minIsr" && isr.length < minIsr)) return
  leader.hwm = to
  answerProducers(draft, leader as Broker, from, to - 1, "acked")
  consume(draft, leader.log as Broker["log"], to)
}

/** After a leader has learned of another ISR: raises its high watermark, if that ISR has more records. */
export function raiseAfterIsrChange(
  draft: Kip966Draft,
  id: BrokerId,
  { isr, maximalIsr }: Pick<Broker["metadata"], "isr" | "maximalIsr">,
  config: Waiting,
): void {
  const leader = brokerIn(draft, id) as Broker
  raiseHighWatermark(draft, id, isr, committedEnd(id, leoOf(leader), maximalIsr, leader.replicaState), config)
}
