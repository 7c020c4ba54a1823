import { type Nodes, nodeIn } from "./nodes.ts"
import { writesOf } from "./operations.ts"
import {
  beganAfter,
  type ChangeId,
  happenedBy,
  hasHappened,
  keepingOnly,
  type Order,
  type Place,
  placeWithout,
} from "./order.ts"
import { mappedEntries, mappedItems, withFields } from "./sharing.ts"
import type { Client, Node, Request, VisibleZooKeeper } from "./state.ts"

/** For how many answers a version of a node is remembered after it was replaced. Whoever sleeps for longer may read it. */
const remembered = 500

/** How many answers there are between two times of forgetting. */
const between = 128

/** Forgets old versions of nodes from time to time, so that long histories need no more memory than short ones. */
export function withoutOldVersions(state: VisibleZooKeeper): VisibleZooKeeper {
  const { answers } = state.order.now
  return answers % between === 0 && answers > remembered ? withoutVersionsBefore(state, answers - remembered) : state
}

function withoutVersionsBefore({ order, ...state }: VisibleZooKeeper, answers: number): VisibleZooKeeper {
  const shorter = mappedItems(state.nodes.items, (node) => withoutVersions(order, node, answers))
  const kept = new Set(shorter.flatMap(({ versions }) => versions.map(({ by }) => by)))
  const place = (one: Place): Place => placeWithout(order, one, kept)
  const nodes = withFields(state.nodes, { items: mappedItems(shorter, (node) => nodeWith(node, place)) })
  const request = (one: Request): Request => requestWith(order, one, kept)
  return {
    ...state,
    order: keepingOnly(order, kept),
    nodes,
    clients: mappedEntries(state.clients, (client) => clientWith(client, place)),
    open: mappedItems(state.open, request),
    lost: state.lost.map(request).filter((one) => !isOver(order, nodes, one)),
  }
}

function withoutVersions(order: Order, node: Node, answers: number): Node {
  const first = node.versions.findLastIndex(({ by }) => hasHappened(order, by, answers))
  return first <= 0 ? node : { ...node, versions: node.versions.slice(first), hasForgotten: true }
}

const nodeWith = (node: Node, place: (one: Place) => Place): Node =>
  withFields(node, {
    versions: mappedItems(node.versions, (version) =>
      version.seen === undefined ? version : withFields(version, { seen: place(version.seen) }),
    ),
    found: place(node.found),
    ...(node.listed && { listed: place(node.listed) }),
  })

const clientWith = (client: Client, place: (one: Place) => Place): Client =>
  withFields(client, {
    at: place(client.at),
    answered: place(client.answered),
    wrote: place(client.wrote),
    watches: mappedItems(client.watches, (watch) => withFields(watch, { at: place(watch.at) })),
  })

/** A request that took effect before a forgotten change had done so when that one had. */
function requestWith(order: Order, request: Request, kept: ReadonlySet<ChangeId>): Request {
  const { until, ...rest } = request
  if (until === undefined || kept.has(until)) return request
  return { ...rest, by: request.by ?? happenedBy(order, until) }
}

/** Whether a write took effect before the oldest known version of its nodes, if at all. */
const isOver = (order: Order, nodes: Nodes, { operation, by }: Request): boolean =>
  by !== undefined &&
  writesOf(operation).every(({ path }) => beganAfter(order, nodeIn(nodes, path)?.versions[0]?.by ?? 0, by))
