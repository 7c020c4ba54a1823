import type { LockEvent, LockEvents } from "./judge/events.ts"
import type { LockViolation } from "./judge/finding.ts"
import { findRemainingNodes, isInternal, isSequential, listOwnershipChanges, parentOf } from "./judge/nodes.ts"
import type { LeaderOverlap } from "./judge/overlaps.ts"
import { isReleased, type LeadershipTerm } from "./judge/terms.ts"
import type { LockSetup } from "./resolved.ts"

/*
 * Chooses "the usual fix" for a failure on ZooKeeper, by matching its events against known bugs of lock recipes. It
 * never affects the verdict.
 */

/**
 * The usual fix for each bug that events can show. `conformance/locks/programs/advised.py` has each bug and its fix.
 */
export const lockFixes = {
  "weak-token":
    "Use the czxid of the lock node as the token. Versions and sequence numbers start again when a node or its parent is recreated.",
  "persistent-node": "Make the lock node ephemeral, so that it ends with the session of its owner.",
  "orphaned-node":
    "A node outlives a lost connection, and blocks the lock. If the connection is lost while you acquire or release the lock, close the session, and compete in a new one.",
  "missing-parent":
    "ZooKeeper removes an empty container node. Create the lock's parent again when a request fails with NoNode.",
  "no-new-claim": "The lock node ends with its session. Compete again in each new session.",
  "missed-deletion":
    "The node that you wait for can go before your watch is set. On NoNode, check the lock again at once.",
  "lost-watch": "A watch can be lost with its connection. Check the lock again after each reconnect.",
  "foreign-delete":
    "Never delete a lock node after your session has ended, because the path may belong to your successor.",
  "adopted-node":
    "A node that you find after a lost response may belong to your former session, and ends with it. Adopt a node only if its ephemeralOwner is your current session id.",
  "no-second-look":
    "The node before yours may be that of another waiter. After each watch event, list the nodes again, and lead only if the first is yours.",
  "ignored-silence":
    "Stop leading when the connection is suspended, and also when ZooKeeper has not responded for two thirds of the session timeout. A client that is cut off is never told that its session has expired.",
  "ignored-expiry": "Stop leading when the connection is suspended or the session ends.",
} as const

type LockBugName = keyof typeof lockFixes

const filterOwn = <Event extends { readonly instance: string }>(
  all: readonly Event[],
  name: string,
): readonly Event[] => all.filter(({ instance }) => instance === name)

/**
 * Whether an instance has missed the response to its claim, and began to lead only in a later session, which found the
 * node.
 */
function hasAdoptedNode({ instance, session }: LeadershipTerm, events: LockEvents): boolean {
  const changes = filterOwn(events.node, instance).filter((one) => one.session === session)
  const claim = changes.findLast(({ isOwned }) => isOwned)
  if (claim === undefined) return false
  const isLater = ({ number }: { readonly number: number }): boolean => number > claim.number
  const renewal = filterOwn(events.session, instance).find(isLater)
  if (renewal === undefined) return false
  const isBetween = (one: { readonly number: number }): boolean => isLater(one) && one.number < renewal.number
  const losses = events.fault.filter(({ fault, lanes }) => fault.kind === "lose-response" && lanes.includes(instance))
  return losses.some(isBetween) && ![...changes, ...filterOwn(events.report, instance)].some(isBetween)
}

/** The bug that explains why the instance of this term led during an overlap, which lasted from `from` to `to`. */
function diagnoseLeader(
  term: LeadershipTerm,
  { from, to }: LeaderOverlap,
  events: LockEvents,
): LockBugName | undefined {
  const { instance, deletedBy } = term
  const requests = filterOwn(events.request, instance)
  if (deletedBy) return filterOwn(events.sessionEnd, deletedBy).length > 0 ? "foreign-delete" : undefined
  const expiry = filterOwn(events.sessionEnd, instance).findLast(({ at }) => at <= from)
  if (expiry && isReleased(term, from)) {
    if (hasAdoptedNode(term, events)) return "adopted-node"
    // The instance was told of the expiry before the middle of the overlap, and still went on.
    if (requests.some(({ error, at }) => error === "SessionExpired" && at >= expiry.at && at < (from + to) / 2))
      return "ignored-expiry"
    const wasCutOff = events.fault.some(({ fault, lanes }) => fault.kind === "silence" && lanes.includes(instance))
    return wasCutOff ? "ignored-silence" : undefined
  }
  const before = events.node.filter(({ at }) => at <= from)
  const read = requests.findLast(({ api, at }) => /^(exists|getData|getChildren)$/.test(api) && at <= from)
  const watched = before.findLast(({ path }) => path === read?.path && isSequential(path))
  const hasWaiterLeft = watched?.isOwned === false && filterOwn(events.report, watched.instance).length === 0
  return hasWaiterLeft ? "no-second-look" : undefined
}

/**
 * Whether a lost message has left an instance with a node that it does not know of. It then has two nodes in one queue,
 * or its delete was lost, or it got NodeExists for its own node.
 */
function hasOrphanedNode(instance: string, owned: readonly LockEvent<"node">[], events: LockEvents): boolean {
  const losses = events.fault.filter(({ fault, lanes }) => fault.kind.startsWith("lose-") && lanes.includes(instance))
  if (!owned.some((node) => losses.some(({ number }) => node.number < number))) return false
  const queues = owned.filter(({ path }) => isSequential(path)).map(({ path }) => parentOf(path))
  const isOwned = (path: string | undefined): boolean => owned.some((node) => node.path === path)
  return (
    new Set(queues).size < queues.length ||
    filterOwn(events.lostRequest, instance).some(({ api, path }) => api === "delete" && isOwned(path)) ||
    filterOwn(events.request, instance).some(({ error, path }) => error === "NodeExists" && isOwned(path))
  )
}

/** The bug that explains why a running instance has not taken over, judged mostly by its last request. */
function diagnoseSurvivor(instance: string, events: LockEvents): LockBugName | undefined {
  const owned = filterOwn(findRemainingNodes(events.node), instance)
  if (hasOrphanedNode(instance, owned, events)) return "orphaned-node"
  const requests = filterOwn(events.request, instance)
  const last = requests.findLast(({ path }) => path !== undefined && !isInternal(path))
  if (last === undefined) return undefined
  if (last.error === "NoNode" && events.containerRemoval.some(({ path }) => `${last.path}/`.startsWith(`${path}/`)))
    return "missing-parent"
  const expiry = filterOwn(events.sessionEnd, instance).at(-1)
  if (expiry && last.number < expiry.number) return "no-new-claim"
  const watched = events.node.findLast(({ path }) => path === last.path)
  if (watched?.isOwned !== false || watched.instance === instance || !/^(exists|getData)$/.test(last.api))
    return undefined
  const looks = requests.filter(
    ({ api, path, number }) => api === last.api && path === last.path && number > watched.number,
  )
  // An instance that polls has not missed the deletion.
  if (last.error === "NoNode") return looks.length > 1 ? undefined : "missed-deletion"
  const later = requests.filter(({ number }) => number > last.number).map(({ api }) => api)
  return later.includes("connect") && !later.includes("setWatches") ? "lost-watch" : undefined
}

function diagnoseStall(events: LockEvents): LockBugName | undefined {
  const hasExited = ({ instance }: { readonly instance: string }): boolean =>
    filterOwn(events.exit, instance).length > 0
  if (events.node.length === 0) {
    const changes = listOwnershipChanges(events)
    const claim = filterOwn(changes, events.report.at(-1)?.instance ?? "").at(-1)
    return claim && hasExited(claim) && findRemainingNodes(changes).includes(claim) ? "persistent-node" : undefined
  }
  return events.start
    .filter((one) => !hasExited(one))
    .map(({ instance }) => diagnoseSurvivor(instance, events))
    .find(Boolean)
}

function diagnose({ property, overlap }: LockViolation, events: LockEvents): LockBugName | undefined {
  if (overlap) return overlap.terms.map((term) => diagnoseLeader(term, overlap, events)).find(Boolean)
  if (property === "leads-again") return diagnoseStall(events)
  // A zxid has its epoch in the upper half. If such a token goes back, the choice of the token is not the cause.
  return events.report.every(({ token = 0n }) => token >> 32n === 0n) ? "weak-token" : undefined
}

const readyHint =
  "If a standby needs time before it can take over, pass --ready with a log line that shows when it can."

/**
 * The usual fix, if the events show a known bug. A stall after a removal names `--ready`, because a standby may bid
 * before it can lead.
 */
export function suggestLockFix(
  violation: LockViolation,
  events: LockEvents,
  { ready, application }: Pick<LockSetup, "ready" | "application">,
): string | undefined {
  const bug = diagnose(violation, events)
  const fix = bug && lockFixes[bug]
  const hasRemoval = events.fault.some(({ fault }) => fault.kind === "remove-instance")
  const canPassReady = ready === undefined && typeof application !== "function"
  if (violation.property !== "leads-again" || !hasRemoval || !canPassReady) return fix
  return fix ? `${fix} ${readyHint}` : readyHint
}
