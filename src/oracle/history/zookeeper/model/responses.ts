// Handles a response in the reference model of ZooKeeper, and yields each state that can explain it. None means that
// the response is impossible.
//
// A successful write either takes effect now, or has done so in a hidden step whose results must match. A read, a sync
// or a rejected write changes nothing. It needs a moment at which the tree was as it shows, and which is not before
// what its client has already seen (moments.ts).

import { sameData } from "../../../../engine/data.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { type AppliedTreeChange, applyWrite, applyWriteBefore, findLaterDeletions } from "./changes.ts"
import { meets, type NodeFacts, type NodePrecondition, withDates } from "./facts.ts"
import { findMoments, withMoment } from "./moments.ts"
import { childPath, nodeIn, withNodes } from "./nodes.ts"
import { assignName, placeholderName } from "./numbered-names.ts"
import {
  isMissing,
  isRead,
  resultsOf,
  type VisibleTreeOperation,
  type VisibleTreeRead,
  type VisibleTreeResponse,
  writesOf,
} from "./operations.ts"
import {
  type ChangeId,
  type ChangeOrder,
  join,
  type OrderPosition,
  placeAfter,
  start,
  withLater,
  withZxid,
} from "./order.ts"
import { floorOf, isEarlier, markOvertaken } from "./overtaking.ts"
import { withoutReadersFor } from "./readers.ts"
import { receiveResponse } from "./receiving.ts"
import { connect, withNewSession } from "./sessions.ts"
import { withFields } from "./sharing.ts"
import { childrenOf, clientOf, nodeAt, type VisibleRequest, type VisibleZooKeeper } from "./state.ts"
import { isFreshSync } from "./sync.ts"
import { withWatch } from "./watches.ts"
import { listRejectionCauses } from "./writes.ts"

/** All states after a client has received a response to its request. */
export function* applyResponse(
  before: VisibleZooKeeper,
  request: VisibleRequest,
  response: VisibleTreeResponse,
): Iterable<VisibleZooKeeper> {
  const state = markOvertaken({ ...before, open: before.open.filter(({ id }) => id !== request.id) }, request)
  const { operation, client } = request
  if (operation.f === "connect") {
    yield response.error === undefined ? connect(state, request, response.session) : state
    return
  }
  const isWrite = operation.f === "close" || writesOf(operation).length > 0
  // An error that says nothing about the tree, such as NoAuth, only requires that the write has not taken effect.
  if (response.error === "other") {
    if (request.change === undefined) yield state
  } else if (response.error === undefined && isWrite) {
    // A later request of the session has been answered, so this write must have taken effect already.
    if (request.overtakenAt !== undefined && request.change === undefined) return
    for (const after of afterChange(state, request, response))
      yield operation.f === "close" ? withNewSession(after, client) : withoutReadersFor(after, request)
  } else if (request.change === undefined)
    for (const after of afterReading(state, request, response))
      yield isWrite ? withoutReadersFor(after, request) : after
}

/** All states after a client has learnt that its write has taken effect. */
function* afterChange(
  state: VisibleZooKeeper,
  request: VisibleRequest,
  response: VisibleTreeResponse,
): Iterable<VisibleZooKeeper> {
  for (const { state: next, change } of listPossibleChanges(state, request, response)) {
    const order = response.zxid === undefined ? next.order : withZxid(next.order, change, response.zxid)
    if (order === undefined) continue
    const at = join(order, clientOf(next, request.client).at, placeAfter(order, change))
    const after = receiveResponse({ ...next, order }, request.client, at, [change], response.zxid)
    if (after !== undefined) yield after
  }
}

/** All changes that a write can have made. */
function* listPossibleChanges(
  state: VisibleZooKeeper,
  request: VisibleRequest,
  response: VisibleTreeResponse,
): Iterable<Omit<AppliedTreeChange, "results">> {
  if (request.change !== undefined) {
    const known = withResults(withNames(state, request, response), request, response, request.change)
    if (known !== undefined) yield { state: known, change: request.change }
    return
  }
  const now = applyWrite(state, request, response)
  if (now !== undefined) yield now
  for (const deletion of findLaterDeletions(state, request)) {
    const before = applyWriteBefore(state, request, deletion, response)
    if (before !== undefined) yield before
  }
}

/** The state with the names of sequential nodes. Undefined if these cannot be their names. */
function withNames(
  state: VisibleZooKeeper,
  { id, operation }: VisibleRequest,
  response: VisibleTreeResponse,
): VisibleZooKeeper | undefined {
  const results = resultsOf(operation, response)
  let next: VisibleZooKeeper | undefined = state
  for (const [index, write] of writesOf(operation).entries()) {
    const from = placeholderName(write.path, id, index)
    const to = results[index]?.path
    if (next === undefined || to === undefined || write.f !== "create" || !write.sequential) continue
    if (nodeIn(next.nodes, from) !== undefined) next = assignName(next, from, to)
    else if (!nodeAt(next, to).versions.some(({ facts }) => facts.dates?.czxid === id)) return undefined
  }
  return next
}

/** The state with what a response says about a change that was made before. Undefined if it says something else. */
function withResults(
  state: VisibleZooKeeper | undefined,
  { operation, results = [] }: VisibleRequest,
  response: VisibleTreeResponse,
  change: ChangeId,
): VisibleZooKeeper | undefined {
  if (state === undefined) return undefined
  let order: ChangeOrder | undefined = state.order
  let { nodes } = state
  const writes = writesOf(operation)
  for (const [index, { path = writes[index]?.path, node }] of resultsOf(operation, response).entries()) {
    const made = results[index]
    if (path === undefined || node === undefined || made?.exists !== true) continue
    if (meets(made, { facts: { exists: true, ...node } }) === "no") return undefined
    order = withDates(order, { ...made, ...node })
    const known = nodeAt(state, path)
    // Where a later part of a multi has changed the node again, no version is the one that was shown.
    const versions = known.versions.map((one) =>
      one.by === change && sameData(one.facts, made) ? { ...one, facts: { ...made, ...node } } : one,
    )
    nodes = withNodes(nodes, { [path]: { ...known, versions } })
  }
  return order && { ...state, order, nodes }
}

/** Reads, syncs and refused writes change nothing. They show how things were at one moment. */
function* afterReading(
  state: VisibleZooKeeper,
  request: VisibleRequest,
  response: VisibleTreeResponse,
): Iterable<VisibleZooKeeper> {
  const { operation, client: name } = request
  const client = clientOf(state, name)
  const { order } = state
  const isWrite = writesOf(operation).length > 0
  let at = join(
    order,
    join(order, floorOf(state, request), leastFor(state, request, response)),
    isWrite && request.until === undefined ? client.wrote : start,
  )
  if (response.zxid !== undefined) at = join(order, at, { clock: { answers: 0, zxid: response.zxid }, also: [] })
  // A read gives one set of preconditions. A rejected write gives one for each possible cause, and a sync an empty one. For
  // a read that sets a watch, each version is a moment of its own, because the next change fires the watch.
  const isShown = isRead(operation) && (response.error === undefined || isMissing(response))
  for (const preconditions of isShown
    ? [listReadPreconditions(state, operation, response)]
    : listRejectionCauses(state, request, response))
    for (const moment of findMoments(state, at, preconditions, isRead(operation) && operation.watch === true)) {
      const seen = withListing(
        beforeLaterWrite(withMoment(state, moment), request, moment.at),
        operation,
        response,
        moment.at,
      )
      const after = seen && receiveResponse(seen, name, moment.at, moment.after, response.zxid)
      if (after !== undefined)
        yield isRead(operation)
          ? withOldOwner(withWatch(after, name, operation, isMissing(response)), request, operation.path)
          : withoutEarlierWrites(after, request)
    }
}

/** A request was done before any later write of its session. */
function beforeLaterWrite(
  state: VisibleZooKeeper | undefined,
  { until }: VisibleRequest,
  at: OrderPosition,
): VisibleZooKeeper | undefined {
  if (state === undefined || until === undefined) return state
  const order = withLater(state.order, until, at)
  return order && { ...state, order }
}

/** Notes where a list of children was read. */
function withListing(
  state: VisibleZooKeeper | undefined,
  operation: VisibleTreeOperation,
  { children }: VisibleTreeResponse,
  at: OrderPosition,
): VisibleZooKeeper | undefined {
  if (state === undefined || operation.f !== "children" || children === undefined) return state
  const node = nodeAt(state, operation.path)
  const listed = node.listed === undefined ? at : join(state.order, node.listed, at)
  return withFields(state, { nodes: withNodes(state.nodes, { [operation.path]: withFields(node, { listed }) }) })
}

/** A server handles the writes of a session in their order. What was sent before a refused one was done by then, or never. */
function withoutEarlierWrites(state: VisibleZooKeeper, request: VisibleRequest): VisibleZooKeeper {
  if (writesOf(request.operation).length === 0) return state
  return { ...state, lost: state.lost.filter((one) => !isEarlier(one, request)) }
}

/** What a response must show at least. A refused write was checked after everything that had happened before it was sent. */
function leastFor(
  state: VisibleZooKeeper,
  { operation, since }: VisibleRequest,
  { zxid }: VisibleTreeResponse,
): OrderPosition {
  const isFresh = isRead(operation)
    ? operation.final === true
    : operation.f !== "sync" || isFreshSync(state.rules, since.zxid, zxid)
  return isFresh ? { clock: since, also: [] } : start
}

/** What a read shows of nodes. */
export function listReadPreconditions(
  state: VisibleZooKeeper,
  { f, path }: VisibleTreeRead,
  response: VisibleTreeResponse,
): readonly NodePrecondition[] {
  const facts: NodeFacts = isMissing(response) ? { exists: false } : { exists: true, ...response.node }
  const { children } = response
  if (f !== "children" || children === undefined) return [{ path, facts }]
  const listed = children.map((name) => childPath(path, name))
  const others = childrenOf(state, path).filter((child) => !listed.includes(child))
  return [
    { path, facts },
    ...(state.rules.countsChildren ? [{ path, facts: { exists: true, numChildren: children.length } }] : []),
    ...listed.map((child) => ({ path: child, facts: { exists: true } })),
    ...others.map((child) => ({ path: child, facts: { exists: false } })),
  ]
}

/**
 * The state after a client has read a node. An ephemeral node that is older than the history belongs to a session that
 * the history does not show, and may vanish with it at any time. So this adds a delete of the node to the writes without
 * a response.
 */
function withOldOwner(state: VisibleZooKeeper, { id }: VisibleRequest, path: ZnodePath): VisibleZooKeeper {
  const { versions } = nodeAt(state, path)
  const session = `owner of ${path}`
  const isOld = versions.some(({ facts }) => facts.ephemeral === true && facts.dates?.czxid === undefined)
  const isGone = versions.some(({ events }) => events.includes("NodeDeleted"))
  if (!isOld || isGone || state.lost.some((one) => one.session === session)) return state
  const end: VisibleRequest = { id, client: session, session, operation: { f: "delete", path }, since: start.clock }
  return { ...state, lost: [...state.lost, end] }
}
