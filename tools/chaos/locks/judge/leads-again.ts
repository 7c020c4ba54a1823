import { formatSeconds } from "../../core/events.ts"
import { secondsSince, usableSeconds } from "../../core/overload.ts"
import { hasCompeted } from "./bids.ts"
import type { LockEvents, LockTimeLimits } from "./events.ts"
import { type LockFinding, newUndecidedFinding } from "./finding.ts"

/* Checks `leads-again`: once the faults are over, reports of work must not stop for longer than the timeout. */

/** If the servers have lagged for longer, clients may have given up on them. */
const toleratedLag = (timeout: number): number => Math.max(10, timeout / 3)

/**
 * Moves the start of the timeout to the end of a restart. Only the first restart gets that, or a crash loop would never
 * time out.
 */
function postponeForRestart({ start, up, exit, fault }: LockEvents, limits: LockTimeLimits, from: number): number {
  for (const { instance, at } of start) {
    if (!fault.some((one) => one.at <= at)) continue
    const end = [...up, ...exit].find((one) => one.instance === instance)?.at ?? at + limits.start
    if (end > from) return end
  }
  return from
}

/** Whether an instance was removed, and nothing shows that any of the others was able to take over. */
function lacksStandby(events: LockEvents): boolean {
  const { fault, start, exit, ready } = events
  const removal = fault.findLast((one) => one.fault.kind === "remove-instance")
  if (removal === undefined) return false
  const gone = [...removal.lanes, ...exit.filter(({ at }) => at < removal.at).map(({ instance }) => instance)]
  return !start
    .filter(({ instance }) => !gone.includes(instance))
    .some(({ instance }) => ready.some((one) => one.instance === instance) || hasCompeted(events, instance))
}

export function checkLeadsAgain(events: LockEvents, limits: LockTimeLimits, now: number): LockFinding | undefined {
  const { faultsEnded, fault, report, start, exit, lag } = events
  const { timeout } = limits
  const since = faultsEnded.at(-1)
  if (!since || since.number < (fault.at(-1)?.number ?? 0)) return undefined
  if (start.length === exit.length && !exit.some(({ restarts, at }) => restarts && at > now - timeout))
    return newUndecidedFinding(
      "exited",
      "all instances have exited. If a supervisor restarts yours, pass --restart always",
    )
  const from = postponeForRestart(events, limits, Math.max(since.at, report.at(-1)?.at ?? 0))
  if (now - from <= timeout) return undefined
  const message = `no instance leads for ${formatSeconds(timeout)}`
  if (secondsSince(lag, from) > toleratedLag(timeout))
    return newUndecidedFinding(
      "slow",
      `${message}, but the machine was too busy for the servers to respond. Lower --parallel`,
    )
  if (usableSeconds(events, from, now) <= timeout) return undefined
  if (fault.length === 0)
    return newUndecidedFinding("slow", `without any fault, ${message}. Report each piece of work, or raise --timeout`)
  if (lacksStandby(events))
    return newUndecidedFinding(
      "noStandby",
      `${message} after one was removed, but nothing shows that the survivor competed for the lock, so it may not have been ready. Pass --ready with a log line that shows that a standby can take over, or --skip-fault remove-instance`,
    )
  return {
    violation: { property: "leads-again", message: `${message}, although ZooKeeper is healthy`, mustRepeat: true },
  }
}
