import type { Kip966Broker, Kip966Draft, LogRecord } from "./state.ts"
import { leoOf } from "./state.ts"

type Leader = Pick<Kip966Broker, "log" | "firstWritten">

/**
 * Records in `seen`, the clients' history that the properties check, the response to the records at the offsets `from`
 * to `to`. Offsets start at 1, and both ends are included. A broker responds only for the records that it has written
 * since it began to lead, which start at `firstWritten`, and each value gets only one response.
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

/** Refuses the writes from the high watermark (`hwm`) to the log end. It is called when a leader resigns or stops. */
export function failPendingWrites(draft: Kip966Draft, leader: Leader & Pick<Kip966Broker, "hwm">): void {
  respondToProducers(draft, leader, leader.hwm, leoOf(leader) - 1, "refused")
}

/**
 * Adds the records below a new high watermark to those that consumers have read. `trueHwm` is the highest high
 * watermark of any leader so far, so no offset is read twice.
 */
export function consume({ seen }: Kip966Draft, log: readonly LogRecord[], hwm: number): void {
  if (hwm <= seen.trueHwm) return
  seen.consumed.push(...log.slice(seen.trueHwm - 1, hwm - 1))
  seen.trueHwm = hwm
}
