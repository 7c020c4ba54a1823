import type { LockEvents } from "./events.ts"
import { isSequential, listOwnershipChanges, parentOf, withoutSequence } from "./nodes.ts"

/*
 * Decides whether an instance has bid for the lock. The lock is among the nodes that a leader has created before its
 * first report, but nothing tells it from a membership node. So a bid is certain only if an instance has tried to
 * create all of them.
 */

/** The nodes that an instance has created before an event, without their parents. */
function listCreatedPaths(events: LockEvents, instance: string, before = Number.POSITIVE_INFINITY): readonly string[] {
  const paths = listOwnershipChanges(events)
    .filter((one) => one.instance === instance && one.isOwned && one.number < before)
    .map(({ path }) => path)
  const parents = new Set(paths.map(parentOf))
  return paths.filter((path) => !parents.has(path))
}

/** Repeated attempts count once: they differ only in a sequence number, a session id or a UUID. */
function countChildren(paths: readonly string[], parent: string): number {
  const children = paths.filter((path) => parentOf(path) === parent)
  return new Set(children.map((path) => withoutSequence(path).replace(/[\da-f-]{15,}/g, ""))).size
}

function hasTriedAll(events: LockEvents, instance: string, leaderPaths: readonly string[]): boolean {
  const queues = new Set(leaderPaths.filter(isSequential).map(parentOf))
  const isShared = (path: string): boolean => leaderPaths.includes(path) || queues.has(parentOf(path))
  const requested = [...events.request, ...events.lostRequest]
    .filter((one) => one.instance === instance && (one.api === "create" || one.api === "multi"))
    .flatMap(({ path }) => path ?? [])
  const tried = [...listCreatedPaths(events, instance), ...requested.filter(isShared)]
  // A node may be named after its owner, so a sibling can stand for it.
  return (
    tried.some(isShared) &&
    leaderPaths.map(parentOf).every((parent) => countChildren(tried, parent) >= countChildren(leaderPaths, parent))
  )
}

/** Whether an instance has led, or has tried all that made another one the leader. */
export function hasCompeted(events: LockEvents, instance: string): boolean {
  // A map keeps the last value of a key. So in reverse order, it keeps each instance's first report.
  const firstReports = new Map(events.report.toReversed().map((one) => [one.instance, one.number]))
  return [...firstReports].some(
    ([leader, number]) =>
      leader === instance || hasTriedAll(events, instance, listCreatedPaths(events, leader, number)),
  )
}
