import type { LockEvent, LockEvents } from "./events.ts"

/* Helpers for the paths of ZooKeeper's nodes, and for who owns them. */

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/"))
export const isSequential = (path: string): boolean => /\d{10}$/.test(path)
/** The path in the request that has created a node. */
export const withoutSequence = (path: string): string => path.replace(/\d{10}$/, "")

/** Client libraries read the ensemble's own nodes after each reconnect. That is no step of a lock recipe. */
export const isInternal = (path = ""): boolean => path.startsWith("/zookeeper/")

/**
 * The creations and deletions of the nodes that may be locks. These are the ephemeral nodes, or the persistent ones if
 * the application has no others.
 */
export function listOwnershipChanges({ node, request }: LockEvents): readonly LockEvent<"node">[] {
  if (node.length > 0) return node
  return request
    .filter(({ api, error }) => !error && (api === "create" || api === "delete"))
    .map((one) => ({ ...one, path: one.path ?? "", isOwned: one.api === "create" }))
}

/** The nodes that exist after these changes. */
export const findRemainingNodes = (changes: readonly LockEvent<"node">[]): readonly LockEvent<"node">[] =>
  [...new Map(changes.map((one) => [one.path, one])).values()].filter(({ isOwned }) => isOwned)
