import type { LockEvents, LockTimeLimits } from "./events.ts"
import { mayBeUnaware } from "./overlaps.ts"
import { isReleased, type LeaderWork } from "./terms.ts"

/* Checks `tokens-increase`: a new leader's fencing token must be higher than those of all earlier leaders. */

type Fenced = LeaderWork & { readonly token: bigint }

/** Reports of two instances that are closer than this may have arrived in the wrong order. */
const latencySeconds = 0.5

/**
 * Whether a report begins a new leadership. Only then must its token be the highest, because a former leader may still
 * use its old one: that is what fencing is for.
 */
function isNewLeader(
  report: Fenced,
  previous: Fenced | undefined,
  events: LockEvents,
  limits: LockTimeLimits,
): boolean {
  const { term, token, at } = report
  if (isReleased(term, at) || (previous?.term === term && previous.token === token)) return false
  // An instance that repeats its token may not have heard yet that it has lost the lock, for example after a pause.
  return previous?.token !== token || !mayBeUnaware(term, at, events, limits)
}

/** How many tokens were compared with those of earlier leaders, and the first that was not higher. */
export function checkTokens(
  work: readonly LeaderWork[],
  events: LockEvents,
  limits: LockTimeLimits,
): readonly [number, string?] {
  const reports = work.filter((one): one is Fenced => one.token !== undefined)
  const latest = new Map<string, Fenced>()
  const highest = new Map<string, Fenced>()
  let checks = 0
  // The reports before this index are old enough to have surely come first. `highest` has each instance's highest token
  // among them.
  let settled = 0
  for (const report of reports) {
    const { instance, token, at } = report
    for (let old = reports[settled]; old && old.at <= at - latencySeconds; old = reports[++settled])
      if (old.token >= (highest.get(old.instance) ?? old).token) highest.set(old.instance, old)
    const isNew = isNewLeader(report, latest.get(instance), events, limits)
    const earlier = isNew ? [...highest.values()].filter((one) => one.instance !== instance) : []
    latest.set(instance, report)
    if (earlier.length > 0) checks += 1
    const rival = earlier.find((one) => one.token >= token)
    if (rival)
      return [
        checks,
        `${instance} leads with token ${token}, after ${rival.instance} has led with token ${rival.token}`,
      ]
  }
  return [checks]
}
