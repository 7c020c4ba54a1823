import type { Kip966Broker, Kip966Draft, LogRecord } from "./state.ts"
import { leoOf } from "./state.ts"

type Leader = Pick<Kip966Broker, "log" | "firstWritten">

/**
 * Responds to the producers of some records. A broker responds only for records that it has written since it began to lead,
 * and each producer gets one response.
 */
export function respondToProducers(
  { seen }: Kip966Draft,
  { log, firstWritten }: Leader,
  from: number,
  to: number,
  response: "acked" | "refused",
): void {
  if (firstWritten === null) return
  const values = log
    .slice(Math.max(from, firstWritten) - 1, to)
    .map(({ value }) => value)
    .filter((value) => seen.sent.includes(value) && !seen.acked.includes(value) && !seen.refused.includes(value))
  if (values.length > 0) seen[response] = [...seen[response], ...values].sort()
}

/** Refuses all writes that are not committed yet. */
export function failPendingWrites(draft: Kip966Draft, leader: Leader & Pick<Kip966Broker, "hwm">): void {
  respondToProducers(draft, leader, leader.hwm, leoOf(leader) - 1, "refused")
}

/** Lets consumers read everything below a high watermark. */
export function consume({ seen }: Kip966Draft, log: readonly LogRecord[], hwm: number): void {
  if (hwm <= seen.trueHwm) return
  seen.consumed.push(...log.slice(seen.trueHwm - 1, hwm - 1))
  seen.trueHwm = hwm
}
