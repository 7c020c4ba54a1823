// Sequential nodes in the reference model of ZooKeeper. The server appends a ten-digit number to their path, so a
// create that takes effect without a response makes a node whose name is unknown. It has a placeholder until a line
// shows it.

import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { nodeIn, pathsFrom, withNodes, withoutNode } from "./nodes.ts"
import { type ChangeOrder, placeAfter, withLater } from "./order.ts"
import { childrenOf, type NodeVersion, newestOf, nodeAt, type VisibleZooKeeper } from "./state.ts"

/** The name of a sequential node until somebody has seen its number. It is no path that ZooKeeper allows. */
export const placeholderName = (path: ZnodePath, id: number, index: number): ZnodePath => `${path}\0${id}.${index}`

/** The unnamed nodes that may turn out to be this one. */
export function findUnnamed({ nodes }: VisibleZooKeeper, path: ZnodePath): readonly ZnodePath[] {
  if (parseSequenceNumber(path) === undefined) return []
  const start = path.slice(0, -10)
  return pathsFrom(nodes, `${start}\0`)
}

/** The state after somebody has seen the name of a sequential node. Undefined if it cannot have that name. */
export function assignName(state: VisibleZooKeeper, from: ZnodePath, to: ZnodePath): VisibleZooKeeper | undefined {
  const node = nodeIn(state.nodes, from)
  const created = node?.versions.find(({ facts }) => facts.exists)
  const before = nodeAt(state, to)
  if (node === undefined || created === undefined || newestOf(before).facts.exists === true) return undefined
  if (before.versions.some(({ by }) => by === created.by)) return undefined
  // An earlier parent of the same path may have had a child of this name, so its versions stay. The placeholder's first
  // version is from before its creation, and is dropped.
  const versions = [...before.versions, ...node.versions.slice(1)]
  const next = { ...state, nodes: withNodes(withoutNode(state.nodes, from), { [to]: { ...node, versions } }) }
  const order = withNumber(next, to, created)
  return order && { ...next, order }
}

/** The number in the name of a sequential node, if the name ends with one. */
export const parseSequenceNumber = (path: ZnodePath): number | undefined =>
  /\d{10}$/.test(path) ? Number(path.slice(-10)) : undefined

/**
 * The parent counts its children, also those that were deleted since. So the numbers in their names have the order in which
 * they were created. Undefined where that contradicts what is known.
 */
export function withNumber(
  state: VisibleZooKeeper,
  path: ZnodePath,
  { by, facts }: NodeVersion,
): ChangeOrder | undefined {
  const number = parseSequenceNumber(path)
  let order: ChangeOrder | undefined = state.order
  if (number === undefined || facts.numberedIn === undefined) return order
  for (const sibling of childrenOf(state, parentOf(path))) {
    const other = parseSequenceNumber(sibling)
    if (other === undefined || sibling.includes("\0")) continue
    for (const {
      facts: { numberedIn, dates },
    } of nodeAt(state, sibling).versions) {
      const created = dates?.czxid ?? by
      if (numberedIn !== facts.numberedIn || created === by || order === undefined) continue
      const [first, second] = other < number ? [created, by] : [by, created]
      order = other === number ? undefined : withLater(order, second, placeAfter(order, first))
    }
  }
  return order
}
