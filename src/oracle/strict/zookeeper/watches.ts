import type { Rule } from "../core/rule.ts"
import { persistentWatchRules, resumedWatchRules, watchRules } from "./rules/watches.ts"
import { type Change, type Moment, now, type Session, type State, treeOf, type Watch } from "./state.ts"

export const eventText = ({ type, path }: Change): string => `${type} ${path}`

export const isLasting = ({ kind }: Watch): boolean => kind === "persistent" || kind === "recursive"

export function addWatch(state: State, session: Session, watch: Watch): void {
  session.checked ??= now(state)
  session.watches = [...session.watches.filter(({ kind, path }) => kind !== watch.kind || path !== watch.path), watch]
}

/** Adds a moment to the log, and fires the watches of all connected sessions. */
export function commit(state: State, moment: Moment): void {
  state.log.push(moment)
  for (const session of state.sessions.values())
    for (const change of session.cutAt === undefined ? moment.changes : []) {
      const fired = session.watches.filter((watch) => sees(watch, change))
      session.watches = session.watches.filter((watch) => isLasting(watch) || !fired.includes(watch))
      if (fired[0] !== undefined) owe(state, session, change, ruleOf(fired[0], change, moment))
    }
}

/** Fires the watches whose nodes have changed since a moment, as `DataTree.setWatches` does, and keeps the others. */
export function restoreWatches(state: State, session: Session, since: number): void {
  const kept: Watch[] = []
  for (const watch of session.watches) {
    const type = missedBy(state, watch, since)
    if (type === undefined) kept.push({ ...watch, hasMoved: true })
    else owe(state, session, { type, path: watch.path }, resumedWatchRules["missed-changes-fire-watches"])
  }
  session.watches = kept
}

function missedBy(state: State, { kind, path }: Watch, since: number): Change["type"] | undefined {
  const node = treeOf(state).nodes[path]
  if (kind === "exists") return node && "NodeCreated"
  if (node === undefined) return "NodeDeleted"
  if (kind === "data") return node.mzxid > since ? "NodeDataChanged" : undefined
  return node.pzxid > since ? "NodeChildrenChanged" : undefined
}

function sees({ kind, path }: Watch, change: Change): boolean {
  const isOfChildren = change.type === "NodeChildrenChanged"
  if (kind === "recursive") return !isOfChildren && (path === "/" || `${change.path}/`.startsWith(`${path}/`))
  if (path !== change.path) return false
  if (kind === "children") return isOfChildren || change.type === "NodeDeleted"
  return kind === "persistent" || !isOfChildren
}

function ruleOf({ kind, hasMoved }: Watch, { type }: Change, { cause }: Moment): Rule {
  if (kind === "persistent") return persistentWatchRules["persistent-watches-stay"]
  if (kind === "recursive") return persistentWatchRules["recursive-watches-see-descendants"]
  if (kind === "children" && type === "NodeDeleted") return watchRules["child-watches-see-the-delete"]
  if (hasMoved) return resumedWatchRules["watches-move-with-the-session"]
  if (cause === "close") return watchRules["close-fires-watches"]
  return watchRules[kind === "children" ? "child-watches-fire" : (`${kind}-watches-fire` as const)]
}

function owe(state: State, { due }: Session, change: Change, rule: Rule): void {
  const event = eventText(change)
  const moment = now(state)
  const isRepeated = due.some((other) => other.event === event && other.moment === moment)
  due.push({ event, moment, rule: isRepeated ? undefined : rule })
}
