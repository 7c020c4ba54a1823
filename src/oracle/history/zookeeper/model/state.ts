import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { ZkWatchEvent } from "../../../../model/zookeeper/messages.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import type { Facts } from "./facts.ts"
import { type Nodes, nodeIn, nodesOf, pathsFrom } from "./nodes.ts"
import { type Operation, type SessionName, writesOf } from "./operations.ts"
import { type ChangeId, type Clock, noOrder, type Order, type Place, start } from "./order.ts"

export interface Rules {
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
export interface Version {
  readonly by: ChangeId
  readonly facts: Facts
  /** What the change did to the node. A multi can do several things, and the change of a child does none. */
  readonly events: readonly ZkWatchEvent["type"][]
  /** Whatever ended this version came after this place, because somebody has seen its data there. */
  readonly seen?: Place
  /** Whether nothing unseen can have happened between this version and the next. */
  readonly isLast?: true
}

/** What has become of a node. */
export interface Node {
  /** Oldest first, and at least one. */
  readonly versions: readonly Version[]
  /** The next change that creates or deletes it comes after this place, because somebody has seen how it was before. */
  readonly found: Place
  /** Where a list of its children was read. Those that no line has mentioned did not exist there. */
  readonly listed?: Place
}

/** A request that a client has sent. */
export interface Request {
  /** A number of its own. Later requests have larger ones. */
  readonly id: number
  readonly client: string
  readonly session: string
  readonly operation: Operation
  /** When it was sent. */
  readonly since: Clock
  /** What it has changed, if it took effect before its response. */
  readonly change?: ChangeId
  /** The node of each of its writes just after that write, if it took effect before its response. */
  readonly results?: readonly Facts[]
  /** Where its client was when it received the response to a later request. This request was done before that one. */
  readonly overtakenAt?: Place
  /** A later change of the same session. If this request takes effect after all, it did so before that. */
  readonly until?: ChangeId
  /** Whether its session had ended before it was sent. */
  readonly isTooLate?: true
}

export interface Watch {
  readonly kind: "data" | "child"
  readonly path: ZnodePath
  /** The state in which it was set. */
  readonly at: Place
  /** Whether the node existed then. */
  readonly exists: boolean
  /** Whether it may have been set at another server again. */
  readonly isLoose: boolean
  /** Whether the request for it had no response, so that it may not have been set at all. */
  readonly isDoubtful?: true
}

export interface Client {
  /** How many sessions it has had. */
  readonly sessions: number
  /** The number of the first request in its session. */
  readonly first?: number
  /** What it has seen. On its connection it sees nothing older. */
  readonly at: Place
  /** What answers have shown to it. Another server may know no more than that. */
  readonly answered: Place
  /** Its last change. Those of the same session follow each other. */
  readonly wrote: Place
  readonly watches: readonly Watch[]
  /** Whether the history says when it connects and disconnects. */
  readonly tellsConnections: boolean
  /** What ended its session, while it does not know that yet. */
  readonly end?: ChangeId
  /** Absent if the history does not name its session. */
  readonly sessionName?: SessionName
}

/** What the clients of a store like ZooKeeper have seen of it. */
export interface VisibleZooKeeper {
  readonly order: Order
  readonly nodes: Nodes
  /** What is known of nodes that no line has mentioned yet. */
  readonly others: Facts
  readonly clients: Readonly<Record<string, Client>>
  /** Requests without a response so far. */
  readonly open: readonly Request[]
  /** Writes that will have no response. Each may still take effect. */
  readonly lost: readonly Request[]
  /** Whether some request has said that it sets a watch, or that it does not. */
  readonly tellsWatches: boolean
  readonly rules: Rules
}

/**
 * The state before a history. With `nodes`, these existed and no others. Without, any may have existed, with any data.
 */
export function initialState({
  nodes,
  ...rules
}: Rules & { readonly nodes?: readonly ZnodePath[] | undefined }): VisibleZooKeeper {
  const known = nodes?.map((path) => [path, newNode({ exists: true })] as const) ?? []
  return {
    order: noOrder,
    nodes: nodesOf({ ...Object.fromEntries(known), "/": newNode({ exists: true, ephemeral: false }) }),
    others: nodes === undefined ? {} : { exists: false },
    clients: {},
    open: [],
    lost: [],
    tellsWatches: false,
    rules,
  }
}

const newNode = (facts: Facts): Node => ({
  versions: [{ by: 0, facts, events: [] }],
  found: start,
})

export function nodeAt({ nodes, others }: VisibleZooKeeper, path: ZnodePath): Node {
  const known = nodeIn(nodes, path)
  if (known !== undefined) return known
  const listed = nodeIn(nodes, parentOf(path))?.listed
  return listed === undefined ? newNode(others) : { ...newNode({ exists: false }), found: listed }
}

/** The newest version of a node. */
export const newestOf = ({ versions }: Node): Version => versions.at(-1) ?? { by: 0, facts: {}, events: [] }

/** Whether a change created or deleted a node. */
export const isTurn = (events: Version["events"]): boolean => events.some((type) => type !== "NodeDataChanged")

/** A client that no line has mentioned yet. Its session may be older than the history. */
const newClient: Client = {
  sessions: 1,
  at: start,
  answered: start,
  wrote: start,
  watches: [],
  tellsConnections: false,
}

export const clientOf = ({ clients }: VisibleZooKeeper, name: string): Client => clients[name] ?? newClient

export const sessionOf = (name: string, { sessions }: Client): string => `${name}/${sessions}`

export const withClient = (state: VisibleZooKeeper, name: string, client: Client): VisibleZooKeeper => ({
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
