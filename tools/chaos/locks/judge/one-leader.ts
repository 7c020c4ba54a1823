import { formatList } from "../../../../src/support/text.ts"
import { formatSeconds } from "../../core/events.ts"
import { secondsSince, usableSeconds } from "../../core/overload.ts"
import type { LockEvents, LockTimeLimits } from "./events.ts"
import { type LockFinding, newUndecidedFinding } from "./finding.ts"
import { type LeaderOverlap, mayBeUnaware } from "./overlaps.ts"
import { isReleased } from "./terms.ts"

/* Checks `one-leader`: decides whether an overlap that `overlaps.ts` has found is a violation. */

/** On a machine with free cores, output is not later than this. */
export const lateOutputSeconds = 1
/**
 * The longest delay that may be due to busy cores. They delay a leader that steps down, but the delay does not grow with the length
 * of the overlap.
 */
const saturationSecondsMax = 3

/** The length of an overlap, without what an overloaded machine may have added. */
function measureCertainSeconds({ from, to }: LeaderOverlap, events: LockEvents): number {
  const lag = events.lag.filter(({ at, seconds }) => at - seconds < to)
  const saturation = events.saturation.filter(({ at }) => at <= to)
  const withoutLag = to - from - secondsSince(lag, from)
  return Math.max(usableSeconds({ lag, saturation }, from, to), withoutLag - saturationSecondsMax)
}

/** Judges one overlap. A violation needs no rerun, unless late output or an overloaded machine could explain it. */
export function checkOverlap(
  overlap: LeaderOverlap,
  events: LockEvents,
  limits: LockTimeLimits,
): LockFinding | undefined {
  const { terms, from, to } = overlap
  const names = terms.map(({ instance }) => instance).sort()
  const message = `${formatList(names)} both lead for ${formatSeconds(to - from)}`
  function violate(reason: string, allowedSeconds: number): LockFinding {
    const mustRepeat = measureCertainSeconds(overlap, events) <= allowedSeconds
    return { violation: { property: "one-leader", message: `${message}, ${reason}`, mustRepeat, overlap } }
  }
  // `isReleased`: the instance had already lost its node when the overlap began.
  const robbed = terms.find((term) => term.deletedBy && isReleased(term, from))
  if (robbed) return violate(`after ${robbed.deletedBy} has deleted the node of ${robbed.instance}`, lateOutputSeconds)
  // A former leader that may not know yet that it has lost the lock gets `limits.overlap` seconds to step down.
  if (terms.some((term) => mayBeUnaware(term, from, events, limits)))
    return to - from > limits.overlap ? violate("and neither has stepped down", limits.overlap) : undefined
  const writes = (name: string): boolean =>
    events.request.some(
      ({ instance, api, error, at }) =>
        instance === name && /setData|multi/.test(api) && !error && at >= from && at <= to,
    )
  if (events.fault.length === 0 && names.every(writes))
    return newUndecidedFinding(
      "ambiguous",
      `without any fault, ${message}, unless they hand over with setData. Only handovers that create a node can be checked`,
    )
  return violate("which no lost session explains", lateOutputSeconds)
}
