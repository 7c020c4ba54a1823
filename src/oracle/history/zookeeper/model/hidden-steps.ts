// Chooses the hidden steps that the reference model of ZooKeeper tries before a line: an unanswered write takes effect,
// a sequential node gets its name, or a session ends.
//
// Trying all of them before each line would multiply the possible states. So a step is listed only if the line can
// depend on it, and any other is postponed. For a read of /a, these are the open writes that can produce what it shows,
// and the writes that those depend on. Listing too many costs time, but listing too few rejects a correct history.

import type { Step } from "../../../../engine/index.ts"
import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { findLaterDeletions } from "./changes.ts"
import { meets, type NodePrecondition } from "./facts.ts"
import type { RecordedNotification } from "./notices.ts"
import { findUnnamed } from "./numbered-names.ts"
import { isRead, type VisibleTreeWrite, writesOf } from "./operations.ts"
import { isAfter, type OrderPosition, start } from "./order.ts"
import { isEarlier } from "./overtaking.ts"
import { type ReceivedTreeResponse, requestOf } from "./requests.ts"
import { listReadPreconditions } from "./responses.ts"
import {
  childrenOf,
  clientOf,
  newestOf,
  nodeAt,
  sessionOf,
  type VisibleRequest,
  type VisibleZooKeeper,
} from "./state.ts"
import { listRejectionCauses } from "./writes.ts"

/**
 * The steps without a line that can matter for a response. Each other step may as well be taken later. A step matters if it can
 * make what the response shows, or if it has to come before one that matters.
 */
export function listHiddenBeforeResponse(state: VisibleZooKeeper, received: ReceivedTreeResponse): readonly Step[] {
  const { answer } = received
  const request = requestOf(state, received)
  if (request === undefined) return []
  const { operation, since } = request
  if (request.change !== undefined || operation.f === "connect") return []
  if (canAnyStepMatter(state, request)) return listAllHidden(state, request, received)
  if (operation.f === "sync") return []
  if (isRead(operation))
    return listHiddenBefore(state, clientOf(state, request.client).at, listReadPreconditions(state, operation, answer))
  const preconditions = answer.error === undefined ? [] : [...listRejectionCauses(state, request, answer)].flat()
  const at = { clock: since, also: [] }
  if (answer.error === undefined) return listHiddenBefore(state, at, preconditions, request)
  // After a rejection, the earlier unanswered writes of the session can no longer take effect, so they are tried now.
  return listHiddenBefore(
    state,
    at,
    preconditions,
    undefined,
    state.lost.filter((one) => isEarlier(one, request)),
  )
}

/**
 * Whether every hidden step must be tried: the history shows the child counts of nodes, or an earlier write of the
 * session is still open.
 */
const canAnyStepMatter = ({ rules, open }: VisibleZooKeeper, request: VisibleRequest): boolean =>
  rules.countsChildren === true || open.some((one) => isEarlier(one, request) && writesOf(one.operation).length > 0)

/** All steps without a line, and the names that a response can give to sequential nodes. */
function listAllHidden(
  state: VisibleZooKeeper,
  request: VisibleRequest,
  { answer }: ReceivedTreeResponse,
): readonly Step[] {
  const { operation } = request
  const read = isRead(operation)
    ? listReadPreconditions(state, operation, answer).filter(({ facts }) => facts.exists)
    : []
  const others = openWrites(state).filter((one) => one !== request)
  return [
    ...others.flatMap((one) => stepsOf(state, start, one)),
    ...namesFor(state, [...read.map(({ path }) => path), ...[request, ...others].flatMap(pathsOf)]),
    ...endsOf([], sessionsOf(state, new Set(state.nodes.paths))),
  ]
}

const namesFor = (state: VisibleZooKeeper, paths: readonly ZnodePath[]): readonly Step[] =>
  paths.flatMap((to) => findUnnamed(state, to).map((from) => ({ action: "GetsName", choice: { from, to } })))

/** The hidden steps before a client learns that its session has expired. A write may have needed one of its nodes. */
export function listHiddenBeforeExpiry(state: VisibleZooKeeper, client: string): readonly Step[] {
  const session = sessionOf(client, clientOf(state, client))
  const owns = state.nodes.items.some((node) => newestOf(node).facts.session === session)
  return owns ? listHiddenBefore(state, start, [], undefined, openWrites(state)) : []
}

/** The hidden steps that can have caused a watch notification. */
export function listHiddenBeforeNotification(
  state: VisibleZooKeeper,
  { type, path }: RecordedNotification,
): readonly Step[] {
  if (type !== "NodeChildrenChanged")
    return listHiddenBefore(state, start, [{ path, facts: { exists: type !== "NodeDeleted" } }])
  const owned = childrenOf(state, path).filter((child) => newestOf(nodeAt(state, child)).facts.session !== undefined)
  const requested = openWrites(state)
    .flatMap(pathsOf)
    .filter((other) => other === path || parentOf(other) === path)
  const children = [...new Set([...requested, ...owned])]
  return listHiddenBefore(
    state,
    start,
    [true, false].flatMap((exists) => children.map((child) => ({ path: child, facts: { exists } }))),
  )
}

const openWrites = ({ open, lost }: VisibleZooKeeper): readonly VisibleRequest[] =>
  [...open, ...lost].filter(({ change, operation }) => change === undefined && !isRead(operation))

/**
 * The steps that can matter for what is seen after a place: these preconditions, or that a request has taken effect. It
 * starts from the pending writes that can meet a precondition and those in `also`, and then adds every write that can
 * matter for one of them.
 */
function listHiddenBefore(
  state: VisibleZooKeeper,
  at: OrderPosition,
  preconditions: readonly NodePrecondition[],
  request?: VisibleRequest,
  also: readonly VisibleRequest[] = [],
): readonly Step[] {
  const queue = request === undefined ? [] : [request]
  const all = openWrites(state)
  let rest = all.filter((one) => one !== request)
  const add = (isNeeded: (one: VisibleRequest) => boolean) => {
    const found = rest.filter(isNeeded)
    const others = rest.filter((one) => !isNeeded(one))
    queue.push(...found)
    rest = others
  }
  add((one) => state.rules.countsChildren === true || also.includes(one))
  add((one) => preconditions.some((precondition) => canMakeAny(writesOf(one.operation), precondition)))
  for (const next of queue) add((one) => canMatterFor(one, next, all))
  const paths = new Set([...preconditions.map(({ path }) => path), ...queue.flatMap(pathsOf)])
  return [
    ...queue.filter((one) => one !== request).flatMap((one) => stepsOf(state, at, one)),
    ...namesFor(state, [
      ...preconditions.filter(({ facts }) => facts.exists).map(({ path }) => path),
      ...queue.flatMap(pathsOf),
    ]),
    ...endsOf(all, sessionsOf(state, paths)),
  ]
}

/**
 * The ways in which a write can take effect: now, or, for a `set`, just before a deletion of its node that the place
 * `at` has not passed.
 */
const stepsOf = (state: VisibleZooKeeper, at: OrderPosition, request: VisibleRequest): readonly Step[] =>
  [undefined, ...findLaterDeletions(state, request).filter((by) => !isAfter(state.order, at, by))].map((before) => ({
    action: "TakesEffect",
    choice: { id: request.id, ...(before !== undefined && { before }) },
  }))

/** A multi that writes a node twice can pass through any state of it, and a watch tells of that. */
const canMakeAny = (writes: readonly VisibleTreeWrite[], precondition: NodePrecondition): boolean =>
  writes.some((write) => canMake(write, precondition)) ||
  writes.filter(({ path }) => path === precondition.path).length > 1

/** Whether a write can leave a node in a state that meets a precondition. An ephemeral node may be gone at once, with its session. */
function canMake(write: VisibleTreeWrite, { path, facts, notVersion }: NodePrecondition): boolean {
  const isSame = write.f === "create" && write.sequential ? path.startsWith(write.path) : path === write.path
  if (!isSame || write.f === "check") return false
  if (write.f === "delete") return facts.exists === false
  if (facts.exists === false) return write.f === "create" && write.ephemeral === true
  const { f, value } = write
  if (f === "set" && facts.version === 0) return false
  const made = { exists: true, ...(value !== undefined && { value }), ...(f === "create" && { version: 0 }) }
  return meets(made, { facts, ...(notVersion !== undefined && { notVersion }) }) !== "no"
}

/** Whether it can make a difference that one write came before another. `all` are those that may have come before too. */
const canMatterFor = (one: VisibleRequest, other: VisibleRequest, all: readonly VisibleRequest[]): boolean =>
  writesOf(one.operation).some((a) => writesOf(other.operation).some((b) => canMatter(one, a, b, all)))

/**
 * Whether `write` can matter for `other` by coming first. On one node, a create enables every other kind of write, and a
 * delete enables a create. A create before a create matters only if a delete can come between them, and a delete before
 * another write only if a create can. A single `set` matters only for a write that depends on the data or the version,
 * because it can later be inserted before a deletion (`applyWriteBefore`).
 */
function canMatter(
  { operation }: VisibleRequest,
  write: VisibleTreeWrite,
  other: VisibleTreeWrite,
  all: readonly VisibleRequest[],
): boolean {
  const { f, path } = write
  if (write.f === "create" && write.sequential && other.path.startsWith(path)) return true
  if (path !== other.path) return f !== "set" && (parentOf(path) === other.path || parentOf(other.path) === path)
  if (f === "check") return false
  const isAboutData = other.f === "set" || other.f === "check" || (other.f === "delete" && (other.version ?? -1) !== -1)
  if (f === "set") return operation.f === "multi" || isAboutData
  if ((f === "create") !== (other.f === "create")) return true
  const opposite = f === "create" ? "delete" : "create"
  return all.some((one) => writesOf(one.operation).some((write) => write.f === opposite && write.path === path))
}

const pathsOf = ({ operation }: VisibleRequest): readonly ZnodePath[] => writesOf(operation).map(({ path }) => path)

/** A session expires, or its client has closed it. */
const endsOf = (open: readonly VisibleRequest[], sessions: readonly string[]): readonly Step[] => [
  ...sessions.map((choice) => ({ action: "SessionEnds", choice })),
  ...open
    .filter(({ operation, session }) => operation.f === "close" && sessions.includes(session))
    .map(({ id }) => ({ action: "TakesEffect", choice: { id } })),
]

/** The sessions that take some of these nodes with them when they end. */
const sessionsOf = (state: VisibleZooKeeper, paths: ReadonlySet<ZnodePath>): readonly string[] => [
  ...new Set([...paths].flatMap((path) => newestOf(nodeAt(state, path)).facts.session ?? [])),
]
