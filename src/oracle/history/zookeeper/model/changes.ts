// Applies a successful write in the reference model of ZooKeeper (model.ts). trial.ts computes what the write needs and
// what it makes. This file checks those needs against the newest versions of the nodes, adds the new versions, and
// places the change in the partial order: after every change and every read that it must follow.

import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { meets, mergePreconditions, type NodeFacts, type NodePrecondition, withDates } from "./facts.ts"
import { withNodes } from "./nodes.ts"
import { withNumber } from "./numbered-names.ts"
import type { VisibleTreeResponse } from "./operations.ts"
import {
  type ChangeId,
  hasHappened,
  isAfter,
  join,
  type OrderPosition,
  placeAfter,
  start,
  withChange,
  withLater,
} from "./order.ts"
import { withReader } from "./readers.ts"
import { withFields } from "./sharing.ts"
import {
  clientOf,
  isCreateOrDelete,
  type NodeVersion,
  newestOf,
  nodeAt,
  sessionOf,
  type VisibleNode,
  type VisibleRequest,
  type VisibleZooKeeper,
  withClient,
} from "./state.ts"
import type { TreeWriteEffect } from "./trial.ts"
import { isUncertain, isWatching } from "./watches.ts"
import { computeEffect } from "./writes.ts"

/** The state after a write has taken effect, and the change that it made. */
export interface AppliedTreeChange {
  readonly state: VisibleZooKeeper
  readonly change: ChangeId
  readonly results: TreeWriteEffect["results"]
}

/**
 * A write takes effect, after all earlier changes of the nodes that it needs. `response` is what is known of its
 * result. Returns undefined if that is impossible.
 */
export function applyWrite(
  state: VisibleZooKeeper,
  request: VisibleRequest,
  response: VisibleTreeResponse = {},
): AppliedTreeChange | undefined {
  const effect = computeEffect(state, request, response)
  const preconditions = effect && mergePreconditions(effect.preconditions)
  const known = preconditions && withPreconditions(state, preconditions)
  if (effect === undefined || preconditions === undefined || known === undefined) return undefined
  const change = request.id
  const order = withChange(known.order, change, findEarliestPlace(known, request, preconditions, effect))
  const changed: Record<ZnodePath, VisibleNode> = {}
  for (const precondition of preconditions) {
    const { path } = precondition
    const node = nodeAt(known, path)
    const facts = effect.makes[path]
    if (facts === undefined) changed[path] = withReader(order, node, precondition, placeAfter(order, change))
    else changed[path] = withVersion(node, { by: change, facts, events: effect.events[path] ?? [] }, precondition)
  }
  const dated = effect.results.reduce(withDates, order)
  const next = dated && withNumbers({ ...known, order: dated, nodes: withNodes(known.nodes, changed) }, effect)
  const ordered = next && withSessionOrder(next, request)
  return ordered && { state: ordered, change, results: effect.results }
}

/** The state with what the names of new sequential nodes say about the order of changes. */
function withNumbers(state: VisibleZooKeeper, { events }: TreeWriteEffect): VisibleZooKeeper | undefined {
  let next: VisibleZooKeeper | undefined = state
  for (const path of Object.keys(events)) {
    if (next === undefined || !events[path]?.includes("NodeCreated")) continue
    const order = withNumber(next, path, newestOf(nodeAt(next, path)))
    next = order && { ...next, order }
  }
  return next
}

/**
 * A node with a new version. If the change is a delete that required a version number, the version before it is marked
 * `isLast`, so that no unseen `set` is inserted between the two later (`applyWriteBefore`).
 */
function withVersion(node: VisibleNode, version: NodeVersion, { facts }: NodePrecondition): VisibleNode {
  const isLast = version.facts.exists === false && facts.version !== undefined
  const versions = isLast ? node.versions.with(-1, { ...newestOf(node), isLast }) : node.versions
  return { ...node, versions: [...versions, version], found: isCreateOrDelete(version.events) ? start : node.found }
}

/**
 * Applies a `set` in the past, just before another change deleted its node. No response had shown the `set` until now.
 */
export function applyWriteBefore(
  state: VisibleZooKeeper,
  request: VisibleRequest,
  deletion: ChangeId,
  response: VisibleTreeResponse = {},
): AppliedTreeChange | undefined {
  const path = pathOfSet(request)
  if (path === undefined) return undefined
  const node = nodeAt(state, path)
  const index = node.versions.findIndex(({ by }) => by === deletion)
  if (index < 1 || node.versions[index - 1]?.isLast === true) return undefined
  const past = { ...node, versions: node.versions.slice(0, index) }
  const changed = applyWrite({ ...state, nodes: withNodes(state.nodes, { [path]: past }) }, request, response)
  if (changed === undefined) return undefined
  const order = withLater(changed.state.order, deletion, placeAfter(changed.state.order, changed.change))
  if (order === undefined) return undefined
  const { nodes } = changed.state
  const versions = [...nodeAt(changed.state, path).versions, ...node.versions.slice(index)]
  return { ...changed, state: { ...changed.state, order, nodes: withNodes(nodes, { [path]: { ...node, versions } }) } }
}

/**
 * For a `set`: the deletions of its node that it may have preceded unnoticed. A deletion that no line has shown yet is
 * not listed, because the model can still apply it after the `set`.
 */
export function findLaterDeletions(state: VisibleZooKeeper, request: VisibleRequest): readonly ChangeId[] {
  const path = pathOfSet(request)
  if (path === undefined || state.rules.countsChildren) return []
  const place = { clock: request.since, also: [] }
  return nodeAt(state, path)
    .versions.filter(({ facts }, index) => index > 0 && facts.exists === false)
    .map(({ by }) => by)
    .filter((by) => !isAfter(state.order, place, by) && hasHappened(state.order, by, state.order.now.answers))
}

const pathOfSet = ({ operation }: VisibleRequest): ZnodePath | undefined =>
  operation.f === "set" ? operation.path : undefined

/** The state with all that is needed of the newest versions of nodes. Undefined if a precondition is not met. */
function withPreconditions(
  state: VisibleZooKeeper,
  preconditions: readonly NodePrecondition[],
): VisibleZooKeeper | undefined {
  const changed: Record<ZnodePath, VisibleNode> = {}
  for (const precondition of preconditions) {
    const node = nodeAt(state, precondition.path)
    const last = newestOf(node)
    const found = meets(last.facts, precondition)
    if (found === "no") return undefined
    if (found === "yes") continue
    const facts: NodeFacts = { ...last.facts, ...precondition.facts }
    changed[precondition.path] = { ...node, versions: node.versions.with(-1, { ...last, facts }) }
  }
  return withFields(state, { nodes: withNodes(state.nodes, changed) })
}

/** What a change certainly comes after: earlier changes of its nodes, and everybody who has seen or watches the state before. */
function findEarliestPlace(
  state: VisibleZooKeeper,
  { since, client: name, session, until }: VisibleRequest,
  preconditions: readonly NodePrecondition[],
  { makes, events }: TreeWriteEffect,
): OrderPosition {
  const { order } = state
  const client = clientOf(state, name)
  const isLatest = sessionOf(name, client) === session && until === undefined
  let at = join(order, { clock: since, also: [] }, isLatest ? client.wrote : start)
  for (const precondition of preconditions)
    at = join(order, at, placeAfter(order, firstToMeet(precondition, nodeAt(state, precondition.path))))
  for (const path of Object.keys(makes)) {
    const node = nodeAt(state, path)
    const last = newestOf(node)
    const happened = events[path] ?? []
    at = join(order, join(order, at, placeAfter(order, last.by)), last.seen ?? start)
    if (isCreateOrDelete(happened)) at = join(order, at, node.found)
    for (const other of Object.values(state.clients))
      for (const watch of other.watches)
        if (isWatching(watch, path, happened) && !isUncertain(watch)) at = join(order, at, other.at)
  }
  return at
}

/** The change since which a node has met a precondition. */
function firstToMeet(precondition: NodePrecondition, { versions }: VisibleNode): ChangeId {
  const unmet = versions.findLastIndex(({ facts }) => meets(facts, precondition) !== "yes")
  return versions[unmet + 1]?.by ?? 0
}

/** Changes of one session have the order of their requests, and none comes after its end. */
function withSessionOrder(state: VisibleZooKeeper, request: VisibleRequest): VisibleZooKeeper | undefined {
  const { client: name, session, id, until, isTooLate } = request
  const place = placeAfter(state.order, id)
  const order = until === undefined ? state.order : withLater(state.order, until, place)
  if (order === undefined || isTooLate) return undefined
  const limited = (all: readonly VisibleRequest[]) => all.map((other) => limitedBy(request, other))
  const next = { ...state, order, open: limited(state.open), lost: limited(state.lost) }
  const client = clientOf(state, name)
  if (sessionOf(name, client) !== session || until !== undefined || request.operation.f === "expire") return next
  return withClient(next, name, { ...client, wrote: place })
}

/**
 * Updates a pending request after another request of its session took effect. An earlier request must come before that
 * change (`until`), and one that was sent after a `close` can no longer take effect (`isTooLate`).
 */
function limitedBy({ session, id, operation: { f } }: VisibleRequest, other: VisibleRequest): VisibleRequest {
  if (other.session !== session || other.change !== undefined || other.id === id) return other
  const isLater = other.id > id && f !== "expire"
  if (isLater) return f === "close" ? { ...other, isTooLate: true } : other
  return other.until === undefined ? { ...other, until: id } : other
}
