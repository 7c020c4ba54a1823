import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { type Facts, meets, merged, type Need, withDates } from "./facts.ts"
import { withNodes } from "./nodes.ts"
import { type ChangeId, isAfter, join, type Order, type Place, placeAfter, withLater } from "./order.ts"
import { mayChange, withoutReaders, withReader } from "./readers.ts"
import { type Node, newestOf, nodeAt, type VisibleZooKeeper } from "./state.ts"

/** A moment at which some facts held, and what it adds to what is known. */
export interface Moment {
  readonly at: Place
  /** Changes that came before, because they began one of the facts. */
  readonly after: readonly ChangeId[]
  /** Changes that came later, because they end one of the facts. */
  readonly later: readonly ChangeId[]
  readonly learned: readonly { readonly path: ZnodePath; readonly index: number; readonly facts: Facts }[]
  /** Nodes that were seen, each in some version. Whatever ended that comes later too. */
  readonly seen: readonly { readonly need: Need; readonly index: number }[]
}

/** One way in which a node can meet a precondition: with these of its versions. */
interface Run {
  readonly from: ChangeId
  readonly to: ChangeId | undefined
  readonly learned: Moment["learned"]
  /** The last of these versions. */
  readonly index: number
}

/**
 * All moments, not before a place, at which these preconditions were met. With `isExact`, each version of a node is a moment of
 * its own, even if others meet the precondition too.
 */
export function* momentsOf(
  state: VisibleZooKeeper,
  at: Place,
  needs: readonly Need[],
  isExact = false,
): Iterable<Moment> {
  const all = merged(needs)
  if (all !== undefined) yield* extended(state, { at, after: [], later: [], learned: [], seen: [] }, all, isExact)
}

function* extended(
  state: VisibleZooKeeper,
  moment: Moment,
  [need, ...rest]: readonly Need[],
  isExact: boolean,
): Iterable<Moment> {
  const { order } = state
  if (need === undefined) {
    if (!moment.later.some((id) => isAfter(order, moment.at, id))) yield moment
    return
  }
  for (const { from, to, learned, index } of runsOf(nodeAt(state, need.path), need, isExact)) {
    if (to !== undefined && isAfter(order, moment.at, to)) continue
    yield* extended(
      state,
      {
        at: join(order, moment.at, placeAfter(order, from)),
        after: [...moment.after, from],
        later: to === undefined ? moment.later : [...moment.later, to],
        learned: [...moment.learned, ...learned],
        seen: [...moment.seen, { need, index }],
      },
      rest,
      isExact,
    )
  }
}

/** Versions next to each other that meet a precondition. A version of which something must be learned stands alone. */
function* runsOf({ versions }: Node, need: Need, isExact: boolean): Iterable<Run> {
  for (let index = 0; index < versions.length; index += 1) {
    const { by: from, facts } = versions[index] as Node["versions"][number]
    const fits = meets(facts, need)
    if (fits === "no") continue
    if (fits === "yes" && !isExact)
      while (index + 1 < versions.length && meets(versions[index + 1]?.facts ?? {}, need) === "yes") index += 1
    const learned = fits === "yes" ? [] : [{ path: need.path, index, facts: { ...facts, ...need.facts } }]
    yield { from, to: versions[index + 1]?.by, learned, index }
  }
}

/** Adds what a moment says to what is known. Undefined if that is impossible. */
export function withMoment(
  state: VisibleZooKeeper,
  { at, later, learned, seen }: Moment,
): VisibleZooKeeper | undefined {
  let order: Order | undefined = state.order
  for (const id of later) order = order && withLater(order, id, at)
  for (const { facts } of learned) order = withDates(order, facts)
  if (order === undefined) return undefined
  const changed: Record<ZnodePath, Node> = {}
  for (const { path, index, facts } of learned) {
    const node = changed[path] ?? nodeAt(state, path)
    const version = node.versions[index] ?? newestOf(node)
    changed[path] = { ...node, versions: node.versions.with(index, { ...version, facts }) }
  }
  for (const { need, index } of seen) {
    const node = changed[need.path] ?? nodeAt(state, need.path)
    changed[need.path] = mayChange(state, need.path)
      ? withReader(order, node, need, at, index)
      : withoutReaders(order, node)
  }
  return { ...state, order, nodes: withNodes(state.nodes, changed) }
}
