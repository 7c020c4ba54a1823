import { groupBy } from "../../../../src/support/collections.ts"
import type { LockEvents } from "./events.ts"

/*
 * Measures how long the lock was blocked by instances that exited without releasing it. That time is no stall of their
 * successors.
 */

/** The ephemeral node of an instance that has exited. It can block the lock until its session expires. */
export interface AbandonedNode {
  /** When its owner exited. */
  readonly from: number
  /** When its session ended. It is infinite while the node exists. */
  readonly to: number
}

/** An instance may close its session as it exits, and the servers may handle that a moment later. */
const lateCloseSeconds = 0.5

/** The abandoned nodes, in the order of the exits. A node that another instance has deleted was not waited for. */
export function findAbandonedNodes({ exit, node }: LockEvents): readonly AbandonedNode[] {
  const changes = groupBy(node, ({ instance }) => instance)
  return exit.flatMap(({ instance, at }) => {
    const latest = new Map(changes.get(instance)?.map((one) => [one.path, one]))
    return [...latest.values()]
      .filter(({ deletedBy }) => deletedBy === undefined)
      .map((one) => ({ from: at, to: one.isOwned ? Number.POSITIVE_INFINITY : one.at }))
      .filter(({ from, to }) => to - from > lateCloseSeconds)
  })
}

/**
 * How long abandoned nodes have blocked the lock, from the end of one turn to the next report. A node that outlasts
 * that report has blocked nothing. Sessions expire side by side, so no moment counts twice.
 */
export function measureBlockedSeconds(nodes: readonly AbandonedNode[], turnEnd: number, nextReport: number): number {
  let seconds = 0
  let counted = turnEnd
  for (const { from, to } of nodes) {
    if (to <= counted || to > nextReport) continue
    seconds += to - Math.max(from, counted)
    counted = to
  }
  return seconds
}
