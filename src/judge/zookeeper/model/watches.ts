import { parentOf } from "../../../model/zookeeper/data/tree.ts"
import type { WatchEvent } from "../../../model/zookeeper/messages.ts"
import { nodeIn } from "./nodes.ts"
import type { Read } from "./operations.ts"
import { type ChangeId, isAfter } from "./order.ts"
import {
  childrenOf,
  clientOf,
  type Node,
  nodeAt,
  type Version,
  type VisibleZooKeeper,
  type Watch,
  withClient,
} from "./state.ts"

/** A change that fires a watch. */
export interface Trigger {
  readonly by: ChangeId
  readonly type: WatchEvent["type"]
}

/** The changes that fire a watch, oldest first. The client sees none of them before the event. */
export function triggersOf(state: VisibleZooKeeper, watch: Watch): readonly Trigger[] {
  const { path, kind, exists } = watch
  const node = nodeAt(state, path)
  const isNew = ({ by }: Trigger) => !isAfter(state.order, watch.at, by)
  if (kind === "data") return node.versions.flatMap((version) => triggersBy(version, exists)).filter(isNew)
  const deleted = turnsOf(node).map((by): Trigger => ({ by, type: "NodeDeleted" }))
  const changed = childrenOf(state, path).flatMap((child) => turnsOf(nodeAt(state, child)))
  return [...changed.map((by): Trigger => ({ by, type: "NodeChildrenChanged" })), ...deleted].filter(isNew)
}

/** The events with which a version of a node can begin. A multi that does several things to it can show any of them. */
function triggersBy({ by, facts, isTurn }: Version, exists: boolean): readonly Trigger[] {
  if (!exists) return facts.exists ? [{ by, type: "NodeCreated" }] : []
  if (facts.exists === false) return [{ by, type: "NodeDeleted" }]
  const changed: Trigger = { by, type: "NodeDataChanged" }
  return isTurn ? [{ by, type: "NodeDeleted" }, changed] : [changed]
}

/** The changes that created or deleted a node. */
const turnsOf = ({ versions }: Node): readonly ChangeId[] => versions.filter(({ isTurn }) => isTurn).map(({ by }) => by)

/** Whether a change of a node fires a watch. */
export const isWatching = ({ kind, path }: Watch, changed: string, isTurn: boolean): boolean =>
  kind === "data" ? path === changed : isTurn && (path === changed || path === parentOf(changed))

/** Whether a node may have changed after a watch was set in a way that is forgotten. */
export function isTooOld({ order, nodes }: VisibleZooKeeper, { path, at }: Watch): boolean {
  const node = nodeIn(nodes, path)
  return node?.hasForgotten === true && !isAfter(order, at, node.versions[0]?.by ?? 0)
}

/**
 * Whether a watch may be gone without an event. A server that a client turns to knows nothing of a node that was created and
 * deleted in the meantime.
 */
export const isUncertain = (state: VisibleZooKeeper, watch: Watch): boolean =>
  (watch.isLoose && !watch.exists) || watch.isDoubtful === true || isTooOld(state, watch)

/** The state after a client has read a node, with the watch that it asked for. */
export function withWatch(
  state: VisibleZooKeeper,
  name: string,
  { f, path, watch }: Read,
  isMissing: boolean,
): VisibleZooKeeper {
  if (watch === undefined) return state
  const told = state.tellsWatches ? state : { ...state, tellsWatches: true }
  if (!watch || (isMissing && f !== "exists")) return told
  const client = clientOf(told, name)
  const added = { kind: kindOf(f), path, at: client.at, exists: !isMissing, isLoose: !client.tellsConnections }
  const known = client.watches.filter((other) => other.path === path && other.kind === added.kind)
  if (known.some(({ isDoubtful }) => isDoubtful !== true)) return told
  const watches = [...client.watches.filter((other) => !known.includes(other)), added]
  return withClient(told, name, { ...client, watches })
}

/** The state after a read without an answer, which may have set a watch. */
export function withPossibleWatch(state: VisibleZooKeeper, name: string, { f, path, watch }: Read): VisibleZooKeeper {
  const client = clientOf(state, name)
  const kind = kindOf(f)
  if (watch !== true || client.watches.some((other) => other.path === path && other.kind === kind)) return state
  const added = { kind, path, at: client.answered, exists: true, isLoose: true, isDoubtful: true } as const
  return withClient({ ...state, tellsWatches: true }, name, { ...client, watches: [...client.watches, added] })
}

const kindOf = (f: Read["f"]): Watch["kind"] => (f === "children" ? "child" : "data")
