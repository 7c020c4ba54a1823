import { formatList } from "../../../../support/text.ts"
import type { Outcome } from "../../core/outcome.ts"
import type { LockProperty } from "../types.ts"
import type { Limits, LockEvents } from "./events.ts"
import { checkableIn, isReal, lullOf, mayBeUnaware, type Overlap, overlapsIn } from "./overlaps.ts"
import { isReleased, longest, workIn } from "./terms.ts"
import { checkTokens } from "./tokens.ts"

/** If the servers have lagged for longer, the machine may be the reason why no instance leads. */
const toleratedLag = (timeout: number): number => timeout / 3

interface Finding extends Pick<Outcome, "doubt"> {
  readonly breach?: { readonly property: LockProperty; readonly says: string; readonly mustRepeat: boolean } | undefined
}

export interface LockVerdict extends Finding {
  readonly checks: Readonly<Record<LockProperty, number>>
  /** The longest overlap, in seconds. */
  readonly overlap: number
  /** Whether an overlap is going on, or is to be expected because the last report came from a former leader. */
  readonly isOpen: boolean
}

export const unexplained = "which no lost session explains"

export const secondsText = (seconds: number): string => `${Number(seconds.toFixed(1))} s`

function ofOverlap({ terms, from, to }: Overlap, events: LockEvents, limits: Limits): Finding | undefined {
  const names = terms.map(({ instance }) => instance).sort()
  const says = `${formatList(names)} both lead for ${secondsText(to - from)}`
  const robbed = terms.find((term) => term.deletedBy && isReleased(term, from))
  if (robbed)
    return {
      breach: {
        property: "one-leader",
        says: `${says}, after ${robbed.deletedBy} has deleted the node of ${robbed.instance}`,
        mustRepeat: true,
      },
    }
  if (terms.some((term) => mayBeUnaware(term, from, events, limits)))
    return to - from > limits.overlap
      ? { breach: { property: "one-leader", says: `${says}, and neither has stepped down`, mustRepeat: false } }
      : undefined
  const writes = (name: string): boolean =>
    events.request.some(
      ({ instance, api, error, at }) =>
        instance === name && /setData|multi/.test(api) && !error && at >= from && at <= to,
    )
  if (events.fault.length === 0 && names.every(writes))
    return {
      doubt: {
        cause: "ambiguous",
        says: `without any fault, ${says}, unless they hand over with setData. Only handovers that create a node can be checked`,
      },
    }
  return { breach: { property: "one-leader", says: `${says}, ${unexplained}`, mustRepeat: true } }
}

function ofSilence(
  { calm, fault, report, start, exit, lag }: LockEvents,
  { timeout }: Limits,
  now: number,
): Finding | undefined {
  const since = calm.at(-1)
  if (!since || since.number < (fault.at(-1)?.number ?? 0)) return undefined
  if (start.length === exit.length && !exit.some(({ restarts, at }) => restarts && at > now - timeout))
    return {
      doubt: {
        cause: "exited",
        says: "all instances have exited. If a supervisor restarts yours, pass --restart always",
      },
    }
  if (now - Math.max(since.at, report.at(-1)?.at ?? 0) <= timeout) return undefined
  const says = `no instance leads for ${secondsText(timeout)}`
  const lagged = lag.filter(({ at }) => at > now - timeout).reduce((sum, { seconds }) => sum + seconds, 0)
  if (lagged > toleratedLag(timeout))
    return {
      doubt: {
        cause: "slow",
        says: `${says}, but the machine was too busy for the servers to respond. Lower --parallel`,
      },
    }
  return fault.length > 0
    ? { breach: { property: "leads-again", says: `${says}, although ZooKeeper is healthy`, mustRepeat: true } }
    : { doubt: { cause: "slow", says: `without any fault, ${says}. Report each piece of work, or raise --timeout` } }
}

function ofMishaps({ mishap: [mishap] }: LockEvents): Finding | undefined {
  return mishap && { doubt: { cause: "mishap", says: mishap.says } }
}

/** The verdict on a run so far. */
export function lockVerdictOf(events: LockEvents, limits: Limits, now: number): LockVerdict {
  const work = workIn(events)
  const overlaps = overlapsIn(work, limits)
  const last = work.at(-1)
  const real = overlaps.filter(isReal)
  const [tokens, says] = checkTokens(work, events, limits)
  const findings: readonly (Finding | undefined)[] = [
    ofMishaps(events),
    ...real.map((one) => ofOverlap(one, events, limits)),
    says === undefined ? undefined : { breach: { property: "tokens-increase", says, mustRepeat: true } },
    ofSilence(events, limits, now),
  ]
  return {
    ...findings.find(Boolean),
    checks: {
      "one-leader": checkableIn(work),
      "leads-again": events.calm.filter(({ number }) => events.fault.some((one) => one.number < number)).length,
      "tokens-increase": tokens,
    },
    overlap: longest(real.map(({ from, to }) => to - from)),
    isOpen:
      overlaps.some(({ to }) => now - to <= lullOf(limits)) ||
      (last !== undefined && isReleased(last.term, last.at) && !isReleased(last.term, now - limits.timeout)),
  }
}
