import { parentOf } from "../../../model/zookeeper/data/tree.ts"
import type { Path } from "../../../model/zookeeper/state.ts"
import { nodeIn, pathsFrom, withNodes, withoutNode } from "./nodes.ts"
import { type ChangeId, type Order, placeAfter, withLater } from "./order.ts"
import { childrenOf, newestOf, nodeAt, type VisibleZooKeeper } from "./state.ts"

/** The name of a sequential node until somebody has seen its number. It is no path that ZooKeeper allows. */
export const unnamed = (path: Path, id: number): Path => `${path}\0${id}`

/** The unnamed nodes that may turn out to be this one. */
export function namelessLike({ nodes }: VisibleZooKeeper, path: Path): readonly Path[] {
  if (!/\d{10}$/.test(path)) return []
  const start = path.slice(0, -10)
  return pathsFrom(nodes, `${start}\0`)
}

/** The state after somebody has seen the name of a sequential node. Undefined if it cannot have that name. */
export function named(state: VisibleZooKeeper, from: Path, to: Path): VisibleZooKeeper | undefined {
  const node = nodeIn(state.nodes, from)
  const created = node?.versions.find(({ facts }) => facts.exists)
  if (node === undefined || created === undefined || newestOf(nodeAt(state, to)).facts.exists === true) return undefined
  const versions = node.versions.map((version) =>
    version.facts.exists ? { ...version, facts: { ...version.facts, numberedBy: created.by } } : version,
  )
  const next = { ...state, nodes: withNodes(withoutNode(state.nodes, from), { [to]: { ...node, versions } }) }
  const order = withNumber(next, to, created.by)
  return order && { ...next, order }
}

/** The number in the name of a sequential node. */
const numberIn = (path: Path): number => Number(path.slice(-10))

/**
 * The parent counts its children, so the numbers in their names have the order in which they were created. Undefined where that
 * contradicts what is known.
 */
export function withNumber(state: VisibleZooKeeper, path: Path, change: ChangeId): Order | undefined {
  const number = numberIn(path)
  let order: Order | undefined = state.order
  for (const other of childrenOf(state, parentOf(path))) {
    const node = nodeIn(state.nodes, other)
    const created = node && newestOf(node).facts.numberedBy
    if (created === undefined || other === path || order === undefined) continue
    const [first, second] = numberIn(other) < number ? [created, change] : [change, created]
    order = numberIn(other) === number ? undefined : withLater(order, second, placeAfter(order, first))
  }
  return order
}
