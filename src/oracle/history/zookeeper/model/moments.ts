// Finds the moments in the past at which a read can have happened, in the reference model of ZooKeeper. If /a had the
// values 1, 2 and 1, a read of 1 happened either before the second change or after the third. Each choice is a moment,
// and `withMoment` adds its consequences to the partial order of changes.

import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { meets, mergePreconditions, type NodeFacts, type NodePrecondition, withDates } from "./facts.ts"
import { withNodes } from "./nodes.ts"
import { type ChangeId, type ChangeOrder, isAfter, join, type OrderPosition, placeAfter, withLater } from "./order.ts"
import { mayChange, withoutReaders, withReader } from "./readers.ts"
import { newestOf, nodeAt, type VisibleNode, type VisibleZooKeeper } from "./state.ts"

/** A moment at which some facts held, and what it adds to what is known. */
export interface ReadMoment {
  readonly at: OrderPosition
  /** Changes that came before, because they began one of the facts. */
  readonly after: readonly ChangeId[]
  /** Changes that came later, because they end one of the facts. */
  readonly later: readonly ChangeId[]
  /** The facts of versions that were partly unknown, completed by what the read has shown. */
  readonly learned: readonly { readonly path: ZnodePath; readonly index: number; readonly facts: NodeFacts }[]
  /** Nodes that were seen, each in some version. Whatever ended that comes later too. */
  readonly seen: readonly { readonly precondition: NodePrecondition; readonly index: number }[]
}

/**
 * Consecutive versions of a node that meet a precondition. The change `from` began them, and the change `to` ended them,
 * if any has.
 */
interface Run {
  readonly from: ChangeId
  readonly to: ChangeId | undefined
  readonly learned: ReadMoment["learned"]
  /** The last of these versions. */
  readonly index: number
}

/**
 * All moments, not before a place, at which these preconditions were met. With `isExact`, each version of a node is a moment of
 * its own, even if others meet the precondition too.
 */
export function* findMoments(
  state: VisibleZooKeeper,
  at: OrderPosition,
  preconditions: readonly NodePrecondition[],
  isExact = false,
): Iterable<ReadMoment> {
  const all = mergePreconditions(preconditions)
  if (all !== undefined) yield* extendMoment(state, { at, after: [], later: [], learned: [], seen: [] }, all, isExact)
}

function* extendMoment(
  state: VisibleZooKeeper,
  moment: ReadMoment,
  [precondition, ...rest]: readonly NodePrecondition[],
  isExact: boolean,
): Iterable<ReadMoment> {
  const { order } = state
  if (precondition === undefined) {
    if (!moment.later.some((id) => isAfter(order, moment.at, id))) yield moment
    return
  }
  for (const { from, to, learned, index } of findRuns(nodeAt(state, precondition.path), precondition, isExact)) {
    if (to !== undefined && isAfter(order, moment.at, to)) continue
    yield* extendMoment(
      state,
      {
        at: join(order, moment.at, placeAfter(order, from)),
        after: [...moment.after, from],
        later: to === undefined ? moment.later : [...moment.later, to],
        learned: [...moment.learned, ...learned],
        seen: [...moment.seen, { precondition, index }],
      },
      rest,
      isExact,
    )
  }
}

/** Versions next to each other that meet a precondition. A version of which something must be learned stands alone. */
function* findRuns({ versions }: VisibleNode, precondition: NodePrecondition, isExact: boolean): Iterable<Run> {
  for (let index = 0; index < versions.length; index += 1) {
    const { by: from, facts } = versions[index] as VisibleNode["versions"][number]
    const fits = meets(facts, precondition)
    if (fits === "no") continue
    if (fits === "yes" && !isExact)
      while (index + 1 < versions.length && meets(versions[index + 1]?.facts ?? {}, precondition) === "yes") index += 1
    const learned =
      fits === "yes" ? [] : [{ path: precondition.path, index, facts: { ...facts, ...precondition.facts } }]
    yield { from, to: versions[index + 1]?.by, learned, index }
  }
}

/** Adds what a moment says to what is known. Undefined if that is impossible. */
export function withMoment(
  state: VisibleZooKeeper,
  { at, later, learned, seen }: ReadMoment,
): VisibleZooKeeper | undefined {
  let order: ChangeOrder | undefined = state.order
  for (const id of later) order = order && withLater(order, id, at)
  for (const { facts } of learned) order = withDates(order, facts)
  if (order === undefined) return undefined
  const changed: Record<ZnodePath, VisibleNode> = {}
  for (const { path, index, facts } of learned) {
    const node = changed[path] ?? nodeAt(state, path)
    const version = node.versions[index] ?? newestOf(node)
    changed[path] = { ...node, versions: node.versions.with(index, { ...version, facts }) }
  }
  for (const { precondition, index } of seen) {
    const node = changed[precondition.path] ?? nodeAt(state, precondition.path)
    changed[precondition.path] = mayChange(state, precondition.path)
      ? withReader(order, node, precondition, at, index)
      : withoutReaders(order, node)
  }
  return { ...state, order, nodes: withNodes(state.nodes, changed) }
}
