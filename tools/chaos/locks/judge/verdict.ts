import { usableSeconds } from "../../core/overload.ts"
import type { LockProperty } from "../types.ts"
import type { LockEvents, LockTimeLimits } from "./events.ts"
import type { LockFinding } from "./finding.ts"
import { newUndecidedFinding } from "./finding.ts"
import { checkLeadsAgain } from "./leads-again.ts"
import { checkOverlap, lateOutputSeconds } from "./one-leader.ts"
import { countCheckableReports, findOverlaps, isReal, overlapEndSeconds } from "./overlaps.ts"
import { assignTerms, isReleased, longest } from "./terms.ts"
import { checkTokens } from "./tokens.ts"

export interface LockVerdict extends LockFinding {
  readonly checks: Readonly<Record<LockProperty, number>>
  /** The longest overlap, in seconds. */
  readonly overlap: number
  /**
   * Whether an overlap is going on, or is to be expected. It is expected if the last report came from a former leader,
   * which lost its node less than the timeout ago.
   */
  readonly isOpen: boolean
  /** Whether the violation is an overlap that goes on, and will count even once if it lasts. */
  readonly isGrowing: boolean
}

/** The verdict on a run so far. */
export function decideLockVerdict(events: LockEvents, limits: LockTimeLimits, now: number): LockVerdict {
  const [harnessError] = events.harnessError
  // Events may be missing after a harness error. What happened before it still counts.
  const work = assignTerms(events).filter(({ number }) => !harnessError || number < harnessError.number)
  const overlaps = findOverlaps(work, limits)
  const last = work.at(-1)
  const real = overlaps.filter(isReal)
  const [tokens, message] = checkTokens(work, events, limits)
  const findings: readonly (LockFinding | undefined)[] = [
    ...real.map((one) => checkOverlap(one, events, limits)),
    message === undefined ? undefined : { violation: { property: "tokens-increase", message, mustRepeat: true } },
    harnessError && newUndecidedFinding("harnessError", harnessError.message),
    checkLeadsAgain(events, limits, now),
  ]
  // A violation that needs no rerun takes precedence. One with `mustRepeat` could also come from a slow machine.
  const finding = findings.find((one) => one?.violation?.mustRepeat === false) ?? findings.find(Boolean)
  const uncertain = finding?.violation?.mustRepeat ? finding.violation.overlap : undefined
  return {
    ...finding,
    isGrowing: uncertain !== undefined && usableSeconds(events, uncertain.to, now) <= lateOutputSeconds + limits.gap,
    checks: {
      "one-leader": countCheckableReports(work),
      "leads-again": events.faultsEnded.filter(({ number }) => events.fault.some((one) => one.number < number)).length,
      "tokens-increase": tokens,
    },
    overlap: longest(real.map(({ from, to }) => to - from)),
    isOpen:
      overlaps.some(({ to }) => now - to <= overlapEndSeconds(limits)) ||
      (last !== undefined && isReleased(last.term, last.at) && !isReleased(last.term, now - limits.timeout)),
  }
}
