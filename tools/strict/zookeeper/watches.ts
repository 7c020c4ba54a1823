// Tracks the watches of each session in the ZooKeeper oracle. A write fires the matching ones, which queues the events
// that their sessions are owed. events.ts later compares those with what has arrived.

import type { StrictRule } from "../core/rule.ts"
import { persistentWatchRules, resumedWatchRules, watchRules } from "./rules/watches.ts"
import {
  now,
  type StrictNodeChange,
  type StrictSession,
  type StrictWatch,
  type StrictZooKeeperState,
  type TreeRevision,
  treeOf,
} from "./state.ts"

export const describeEvent = ({ type, path }: StrictNodeChange): string => `${type} ${path}`

export const isPersistent = ({ kind }: StrictWatch): boolean => kind === "persistent" || kind === "recursive"

export function addWatch(state: StrictZooKeeperState, session: StrictSession, watch: StrictWatch): void {
  session.checked ??= now(state)
  session.watches = [...session.watches.filter(({ kind, path }) => kind !== watch.kind || path !== watch.path), watch]
}

/** Adds a moment to the log, and fires the watches of all connected sessions. */
export function commit(state: StrictZooKeeperState, moment: TreeRevision): void {
  state.log.push(moment)
  for (const session of state.sessions.values())
    for (const change of session.cutAt === undefined ? moment.changes : []) {
      const fired = session.watches.filter((watch) => sees(watch, change))
      session.watches = session.watches.filter((watch) => isPersistent(watch) || !fired.includes(watch))
      if (fired[0] !== undefined) queueEvent(state, session, change, ruleOf(fired[0], change, moment))
    }
}

/** Fires the watches whose nodes have changed since a moment, as `DataTree.setWatches` does, and keeps the others. */
export function restoreWatches(state: StrictZooKeeperState, session: StrictSession, since: number): void {
  const kept: StrictWatch[] = []
  for (const watch of session.watches) {
    const type = findMissedEvent(state, watch, since)
    if (type === undefined) kept.push({ ...watch, hasMoved: true })
    else queueEvent(state, session, { type, path: watch.path }, resumedWatchRules["missed-changes-fire-watches"])
  }
  session.watches = kept
}

function findMissedEvent(
  state: StrictZooKeeperState,
  { kind, path }: StrictWatch,
  since: number,
): StrictNodeChange["type"] | undefined {
  const node = treeOf(state).nodes[path]
  if (kind === "exists") return node && "NodeCreated"
  if (node === undefined) return "NodeDeleted"
  if (kind === "data") return node.mzxid > since ? "NodeDataChanged" : undefined
  return node.pzxid > since ? "NodeChildrenChanged" : undefined
}

function sees({ kind, path }: StrictWatch, change: StrictNodeChange): boolean {
  const isOfChildren = change.type === "NodeChildrenChanged"
  if (kind === "recursive") return !isOfChildren && (path === "/" || `${change.path}/`.startsWith(`${path}/`))
  if (path !== change.path) return false
  if (kind === "children") return isOfChildren || change.type === "NodeDeleted"
  return kind === "persistent" || !isOfChildren
}

function ruleOf({ kind, hasMoved }: StrictWatch, { type }: StrictNodeChange, { cause }: TreeRevision): StrictRule {
  if (kind === "persistent") return persistentWatchRules["persistent-watches-stay"]
  if (kind === "recursive") return persistentWatchRules["recursive-watches-see-descendants"]
  if (kind === "children" && type === "NodeDeleted") return watchRules["child-watches-see-the-delete"]
  if (hasMoved) return resumedWatchRules["watches-move-with-the-session"]
  if (cause === "close") return watchRules["close-fires-watches"]
  return watchRules[kind === "children" ? "child-watches-fire" : (`${kind}-watches-fire` as const)]
}

function queueEvent(
  state: StrictZooKeeperState,
  { due }: StrictSession,
  change: StrictNodeChange,
  rule: StrictRule,
): void {
  const event = describeEvent(change)
  const moment = now(state)
  const isRepeated = due.some((other) => other.event === event && other.moment === moment)
  due.push({ event, moment, rule: isRepeated ? undefined : rule })
}
