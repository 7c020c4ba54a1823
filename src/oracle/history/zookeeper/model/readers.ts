// Records in the reference model of ZooKeeper who has read a node, because the next change of that node must come after
// the read. This matters only for a write that was already sent, since a later write follows the read anyway. So
// readers are noted while a write may be in flight, and forgotten afterwards. Otherwise many possible states would
// differ in nothing else.
//
// The place of a read is kept in a version's `seen` if the read showed data, and in the node's `found` if it only
// showed whether the node exists. A client's `wrote` is the place of its last change.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { isAboutData, type NodePrecondition } from "./facts.ts"
import { nodeIn, withNodes } from "./nodes.ts"
import { writesOf } from "./operations.ts"
import { type ChangeOrder, hasHappened, join, type OrderPosition, start } from "./order.ts"
import { mapItems, withFields } from "./sharing.ts"
import {
  clientOf,
  newestOf,
  nodeAt,
  type VisibleNode,
  type VisibleRequest,
  type VisibleZooKeeper,
  withClient,
} from "./state.ts"

/** Notes that the change which ends a version of a node comes after a read of that version. */
export function withReader(
  order: ChangeOrder,
  node: VisibleNode,
  precondition: NodePrecondition,
  at: OrderPosition,
  index = node.versions.length - 1,
): VisibleNode {
  if (!isAboutData(precondition))
    return index + 1 < node.versions.length ? node : withFields(node, { found: join(order, node.found, at) })
  const version = node.versions[index] ?? newestOf(node)
  const seen = join(order, version.seen ?? start, at)
  if (seen === version.seen) return node
  return { ...node, versions: node.versions.with(index, { ...version, seen }) }
}

/** Whether a change of a node may be under way: a write without a response, or the end of a session. */
export const mayChange = (state: VisibleZooKeeper, path: ZnodePath): boolean =>
  newestOf(nodeAt(state, path)).facts.session !== undefined ||
  isWrittenBy(state.open, path) ||
  isWrittenBy(state.lost, path)

const isWrittenBy = (all: readonly VisibleRequest[], path: ZnodePath): boolean =>
  all.some(({ operation, change }) => change === undefined && writesOf(operation).some((write) => write.path === path))

/** Forgets who has seen a node, as far as every later change comes after that anyway. */
export function withoutReaders(order: ChangeOrder, node: VisibleNode): VisibleNode {
  const versions = mapItems(node.versions, (version) => {
    if (version.seen === undefined || !isOver(order, version.seen)) return version
    const { seen: _, ...rest } = version
    return rest
  })
  return withFields(node, { versions, found: isOver(order, node.found) ? start : node.found })
}

/** Whether a place lies before everything that is requested from now on. */
const isOver = (order: ChangeOrder, { also }: OrderPosition): boolean =>
  also.every((id) => hasHappened(order, id, order.now.answers))

/** The state after a response to a write, without what mattered for that write only. */
export function withoutReadersFor(
  state: VisibleZooKeeper,
  { operation, client: name }: VisibleRequest,
): VisibleZooKeeper {
  const changed: Record<ZnodePath, VisibleNode> = {}
  for (const write of writesOf(operation))
    for (const path of [write.path, parentOf(write.path)]) {
      const node = nodeIn(state.nodes, path)
      if (node !== undefined && !mayChange(state, path)) changed[path] = withoutReaders(state.order, node)
    }
  const next = { ...state, nodes: withNodes(state.nodes, changed) }
  const client = clientOf(next, name)
  const isBusy = state.open.some((other) => other.client === name)
  return isBusy || !isOver(state.order, client.wrote) ? next : withClient(next, name, { ...client, wrote: start })
}
