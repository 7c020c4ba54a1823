// The state of the reference model of ZooKeeper (model.ts): what the clients together know after some lines of a
// history. It keeps all versions of each node, because a lagging server may still show an old one. A "place" is a
// position in the partial order of changes (order.ts).

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { ZkWatchEvent } from "../../../../model/zookeeper/messages.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import type { NodeFacts } from "./facts.ts"
import { createNodes, nodeIn, pathsFrom, type VisibleNodes } from "./nodes.ts"
import { type SessionName, type VisibleTreeOperation, writesOf } from "./operations.ts"
import { type ChangeId, type ChangeOrder, type HistoryClock, noOrder, type OrderPosition, start } from "./order.ts"

export interface VisibleZooKeeperRules {
  /**
   * What a client sees after a sync. With `leader`, it sees what the leader had committed that answers. A leader that was
   * replaced and has not noticed answers too. With `barrier`, the client sees everything that had happened.
   */
  readonly sync: "leader" | "barrier"
  /** With `announced`, a session may live on for a while after its client has learnt that it has expired. */
  readonly expiry?: "done" | "announced" | undefined
  /** Whether answers show `cversion`, `numChildren` or `pzxid`. Only then do the changes of siblings need an order. */
  readonly countsChildren?: boolean
}

/** A node from one of its changes to the next. */
export interface NodeVersion {
  /** The change that made this version. */
  readonly by: ChangeId
  readonly facts: NodeFacts
  /** What the change did to the node. A multi can do several things, and the change of a child does none. */
  readonly events: readonly ZkWatchEvent["type"][]
  /** Whatever ended this version came after this place, because somebody has seen its data there. */
  readonly seen?: OrderPosition
  /** Whether nothing unseen can have happened between this version and the next. */
  readonly isLast?: true
}

/** What has become of a node. */
export interface VisibleNode {
  /** Oldest first, and at least one. */
  readonly versions: readonly NodeVersion[]
  /** The next change that creates or deletes it comes after this place, because somebody has seen how it was before. */
  readonly found: OrderPosition
  /** Where a list of its children was read. Those that no line has mentioned did not exist there. */
  readonly listed?: OrderPosition
}

/** A request that a client has sent. */
export interface VisibleRequest {
  /** A number of its own. Later requests have larger ones. */
  readonly id: number
  readonly client: string
  readonly session: string
  readonly operation: VisibleTreeOperation
  /** When it was sent. */
  readonly since: HistoryClock
  /** What it has changed, if it took effect before its response. */
  readonly change?: ChangeId
  /** The node of each of its writes just after that write, if it took effect before its response. */
  readonly results?: readonly NodeFacts[]
  /** Where its client was when it received the response to a later request. This request was done before that one. */
  readonly overtakenAt?: OrderPosition
  /** A later change of the same session. If this request takes effect after all, it did so before that. */
  readonly until?: ChangeId
  /** Whether its session had ended before it was sent. */
  readonly isTooLate?: true
}

export interface VisibleWatch {
  readonly kind: "data" | "child"
  readonly path: ZnodePath
  /** The state in which it was set. */
  readonly at: OrderPosition
  /** Whether the node existed then. */
  readonly exists: boolean
  /** Whether it may have been set at another server again. */
  readonly isLoose: boolean
  /** Whether the request for it had no response, so that it may not have been set at all. */
  readonly isDoubtful?: true
}

export interface VisibleClient {
  /** How many sessions it has had. */
  readonly sessions: number
  /** The number of the first request in its session. */
  readonly first?: number
  /** What it has seen. On its connection it sees nothing older. */
  readonly at: OrderPosition
  /** What answers have shown to it. Another server may know no more than that. */
  readonly answered: OrderPosition
  /** Its last change. Those of the same session follow each other. */
  readonly wrote: OrderPosition
  readonly watches: readonly VisibleWatch[]
  /** Whether the history says when it connects and disconnects. */
  readonly tellsConnections: boolean
  /** What ended its session, while it does not know that yet. */
  readonly end?: ChangeId
  /** Absent if the history does not name its session. */
  readonly sessionName?: SessionName
}

/** What the clients of a store like ZooKeeper have seen of it. */
export interface VisibleZooKeeper {
  readonly order: ChangeOrder
  readonly nodes: VisibleNodes
  /** What is known of nodes that no line has mentioned yet. */
  readonly others: NodeFacts
  readonly clients: Readonly<Record<string, VisibleClient>>
  /** Requests without a response so far. */
  readonly open: readonly VisibleRequest[]
  /** Writes that will have no response. Each may still take effect. */
  readonly lost: readonly VisibleRequest[]
  /** Whether some request has said that it sets a watch, or that it does not. */
  readonly tellsWatches: boolean
  readonly rules: VisibleZooKeeperRules
}

/**
 * The state before a history. With `nodes`, these existed and no others. Without, any may have existed, with any data.
 */
export function initialState({
  nodes,
  ...rules
}: VisibleZooKeeperRules & { readonly nodes?: readonly ZnodePath[] | undefined }): VisibleZooKeeper {
  const known = nodes?.map((path) => [path, newNode({ exists: true })] as const) ?? []
  return {
    order: noOrder,
    nodes: createNodes({ ...Object.fromEntries(known), "/": newNode({ exists: true, ephemeral: false }) }),
    others: nodes === undefined ? {} : { exists: false },
    clients: {},
    open: [],
    lost: [],
    tellsWatches: false,
    rules,
  }
}

const newNode = (facts: NodeFacts): VisibleNode => ({
  versions: [{ by: 0, facts, events: [] }],
  found: start,
})

export function nodeAt({ nodes, others }: VisibleZooKeeper, path: ZnodePath): VisibleNode {
  const known = nodeIn(nodes, path)
  if (known !== undefined) return known
  const listed = nodeIn(nodes, parentOf(path))?.listed
  return listed === undefined ? newNode(others) : { ...newNode({ exists: false }), found: listed }
}

/** The newest version of a node. */
export const newestOf = ({ versions }: VisibleNode): NodeVersion => versions.at(-1) ?? { by: 0, facts: {}, events: [] }

/** Whether a change created or deleted a node. */
export const isCreateOrDelete = (events: NodeVersion["events"]): boolean =>
  events.some((type) => type !== "NodeDataChanged")

/** A client that no line has mentioned yet. Its session may be older than the history. */
const newClient: VisibleClient = {
  sessions: 1,
  at: start,
  answered: start,
  wrote: start,
  watches: [],
  tellsConnections: false,
}

export const clientOf = ({ clients }: VisibleZooKeeper, name: string): VisibleClient => clients[name] ?? newClient

export const sessionOf = (name: string, { sessions }: VisibleClient): string => `${name}/${sessions}`

export const withClient = (state: VisibleZooKeeper, name: string, client: VisibleClient): VisibleZooKeeper => ({
  ...state,
  clients: { ...state.clients, [name]: client },
})

export const isChild = (path: ZnodePath, parent: ZnodePath): boolean => path !== "/" && parentOf(path) === parent

/** The paths of all nodes below this one that are known, or that an open request may create. */
export function childrenOf({ nodes, open, lost }: VisibleZooKeeper, path: ZnodePath): readonly ZnodePath[] {
  const known = pathsFrom(nodes, path === "/" ? path : `${path}/`).filter((other) => isChild(other, path))
  const requested = [...open, ...lost].flatMap(({ operation }) => writesOf(operation).map((write) => write.path))
  const others = requested.filter((other) => isChild(other, path))
  return others.length === 0 ? known : [...new Set([...known, ...others])]
}
