import { consume, respondToProducers } from "./acknowledgements.ts"
import type { Kip966Config } from "./config.ts"
import {
  type BrokerSet,
  brokerIn,
  type FollowerState,
  type Kip966Broker,
  type Kip966BrokerId,
  type Kip966Draft,
  leoOf,
} from "./state.ts"

type HighWatermarkRules = Pick<Kip966Config, "minIsr" | "highWatermark">

/**
 * The high watermark that the log ends of the followers allow: the offset after the last record that the whole maximal
 * ISR has. It is 1 if a member has not fetched yet. Offsets start at 1, so that commits nothing. `leo` is a log end
 * offset, and the maximal ISR is the ISR together with the members of a pending ISR change.
 */
export function committedEnd(
  leader: Kip966BrokerId,
  leo: number,
  maximalIsr: BrokerSet,
  replicaState: Readonly<Record<Kip966BrokerId, FollowerState>>,
): number {
  const ends = maximalIsr.filter((id) => id !== leader).map((id) => replicaState[id]?.leo ?? 1)
  return Math.min(leo, ...ends)
}

/**
 * Raises a leader's high watermark. A smaller one is ignored, and so is any while the ISR is too small. The newly
 * committed records are acknowledged to their producers and read by the consumers.
 */
export function raiseHighWatermark(
  draft: Kip966Draft,
  id: Kip966BrokerId,
  isr: BrokerSet,
  to: number,
  { minIsr, highWatermark }: HighWatermarkRules,
): void {
  const leader = brokerIn(draft, id)
  const from = leader.hwm
  if (to <= from || (highWatermark === "minIsr" && isr.length < minIsr)) return
  leader.hwm = to
  respondToProducers(draft, leader as Kip966Broker, from, to - 1, "acked")
  consume(draft, leader.log as Kip966Broker["log"], to)
}

/** After a leader has learned of another ISR: raises its high watermark, if that ISR has more records. */
export function raiseAfterIsrChange(
  draft: Kip966Draft,
  id: Kip966BrokerId,
  { isr, maximalIsr }: Pick<Kip966Broker["metadata"], "isr" | "maximalIsr">,
  config: HighWatermarkRules,
): void {
  const leader = brokerIn(draft, id) as Kip966Broker
  raiseHighWatermark(draft, id, isr, committedEnd(id, leoOf(leader), maximalIsr, leader.replicaState), config)
}
