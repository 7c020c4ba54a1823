import type { Step } from "../../../../engine/index.ts"
import { parentOf } from "../../../../model/zookeeper/data/tree.ts"
import type { ZnodePath } from "../../../../model/zookeeper/state.ts"
import { needsOf } from "./answers.ts"
import { deletionsAfter } from "./changes.ts"
import { meets, type Need } from "./facts.ts"
import type { Notice } from "./notices.ts"
import { namelessLike } from "./numbered-names.ts"
import { isRead, type Write, writesOf } from "./operations.ts"
import { isAfter, type Place, start } from "./order.ts"
import { isEarlier } from "./overtaking.ts"
import { type Received, requestOf } from "./requests.ts"
import { childrenOf, clientOf, newestOf, nodeAt, type Request, sessionOf, type VisibleZooKeeper } from "./state.ts"
import { refusalsOf } from "./writes.ts"

/**
 * The steps without a line that can matter for a response. Each other step may as well be taken later. A step matters if it can
 * make what the response shows, or if it has to come before one that matters.
 */
export function unseenBeforeAnswer(state: VisibleZooKeeper, received: Received): readonly Step[] {
  const { answer } = received
  const request = requestOf(state, received)
  if (request === undefined) return []
  const { operation, since } = request
  if (request.change !== undefined || operation.f === "connect") return []
  if (isTangled(state, request)) return everyUnseen(state, request, received)
  if (operation.f === "sync") return []
  if (isRead(operation))
    return unseenBefore(state, clientOf(state, request.client).at, needsOf(state, operation, answer))
  const needs = answer.error === undefined ? [] : [...refusalsOf(state, request, answer)].flat()
  const at = { clock: since, also: [] }
  if (answer.error === undefined) return unseenBefore(state, at, needs, request)
  // After a refusal it is too late for the earlier writes of the session.
  return unseenBefore(
    state,
    at,
    needs,
    undefined,
    state.lost.filter((one) => isEarlier(one, request)),
  )
}

/** Whether any step can matter: answers count children, or an earlier write of the session is still open. */
const isTangled = ({ rules, open }: VisibleZooKeeper, request: Request): boolean =>
  rules.countsChildren === true || open.some((one) => isEarlier(one, request) && writesOf(one.operation).length > 0)

/** All steps without a line, and the names that a response can give to sequential nodes. */
function everyUnseen(state: VisibleZooKeeper, request: Request, { answer }: Received): readonly Step[] {
  const { operation } = request
  const read = isRead(operation) ? needsOf(state, operation, answer).filter(({ facts }) => facts.exists) : []
  const others = openWrites(state).filter((one) => one !== request)
  return [
    ...others.flatMap((one) => stepsOf(state, start, one)),
    ...namesFor(state, [...read.map(({ path }) => path), ...[request, ...others].flatMap(pathsOf)]),
    ...endsOf([], sessionsOf(state, new Set(state.nodes.paths))),
  ]
}

const namesFor = (state: VisibleZooKeeper, paths: readonly ZnodePath[]): readonly Step[] =>
  paths.flatMap((to) => namelessLike(state, to).map((from) => ({ action: "GetsName", choice: { from, to } })))

/** The same for the news that a session has expired: a write may have needed one of its nodes. */
export function unseenBeforeExpiry(state: VisibleZooKeeper, client: string): readonly Step[] {
  const session = sessionOf(client, clientOf(state, client))
  const owns = state.nodes.items.some((node) => newestOf(node).facts.session === session)
  return owns ? unseenBefore(state, start, [], undefined, openWrites(state)) : []
}

/** The same for the event of a watch. */
export function unseenBeforeNotice(state: VisibleZooKeeper, { type, path }: Notice): readonly Step[] {
  if (type !== "NodeChildrenChanged")
    return unseenBefore(state, start, [{ path, facts: { exists: type !== "NodeDeleted" } }])
  const owned = childrenOf(state, path).filter((child) => newestOf(nodeAt(state, child)).facts.session !== undefined)
  const requested = openWrites(state)
    .flatMap(pathsOf)
    .filter((other) => other === path || parentOf(other) === path)
  const children = [...new Set([...requested, ...owned])]
  return unseenBefore(
    state,
    start,
    [true, false].flatMap((exists) => children.map((child) => ({ path: child, facts: { exists } }))),
  )
}

const openWrites = ({ open, lost }: VisibleZooKeeper): readonly Request[] =>
  [...open, ...lost].filter(({ change, operation }) => change === undefined && !isRead(operation))

/** The steps that can matter for what is seen after a place: these preconditions, or that a request has taken effect. */
function unseenBefore(
  state: VisibleZooKeeper,
  at: Place,
  needs: readonly Need[],
  request?: Request,
  also: readonly Request[] = [],
): readonly Step[] {
  const queue = request === undefined ? [] : [request]
  const all = openWrites(state)
  let rest = all.filter((one) => one !== request)
  const add = (isNeeded: (one: Request) => boolean) => {
    const found = rest.filter(isNeeded)
    const others = rest.filter((one) => !isNeeded(one))
    queue.push(...found)
    rest = others
  }
  add((one) => state.rules.countsChildren === true || also.includes(one))
  add((one) => needs.some((need) => canMakeAny(writesOf(one.operation), need)))
  for (const next of queue) add((one) => canMatterFor(one, next, all))
  const paths = new Set([...needs.map(({ path }) => path), ...queue.flatMap(pathsOf)])
  return [
    ...queue.filter((one) => one !== request).flatMap((one) => stepsOf(state, at, one)),
    ...namesFor(state, [
      ...needs.filter(({ facts }) => facts.exists).map(({ path }) => path),
      ...queue.flatMap(pathsOf),
    ]),
    ...endsOf(all, sessionsOf(state, paths)),
  ]
}

/** A write takes effect now. Or it did so before its node was deleted. */
const stepsOf = (state: VisibleZooKeeper, at: Place, request: Request): readonly Step[] =>
  [undefined, ...deletionsAfter(state, request).filter((by) => !isAfter(state.order, at, by))].map((before) => ({
    action: "TakesEffect",
    choice: { id: request.id, ...(before !== undefined && { before }) },
  }))

/** A multi that writes a node twice can pass through any state of it, and a watch tells of that. */
const canMakeAny = (writes: readonly Write[], need: Need): boolean =>
  writes.some((write) => canMake(write, need)) || writes.filter(({ path }) => path === need.path).length > 1

/** Whether a write can leave a node in a state that meets a precondition. An ephemeral node may be gone at once, with its session. */
function canMake(write: Write, { path, facts, notVersion }: Need): boolean {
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
const canMatterFor = (one: Request, other: Request, all: readonly Request[]): boolean =>
  writesOf(one.operation).some((a) => writesOf(other.operation).some((b) => canMatter(one, a, b, all)))

/**
 * A node is not created where it exists, and neither changed nor deleted where it does not, unless both happen before. Before a
 * node is created or deleted, it makes no difference whether somebody had set its data: that can be made up for later.
 */
function canMatter({ operation }: Request, write: Write, other: Write, all: readonly Request[]): boolean {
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

const pathsOf = ({ operation }: Request): readonly ZnodePath[] => writesOf(operation).map(({ path }) => path)

/** A session expires, or its client has closed it. */
const endsOf = (open: readonly Request[], sessions: readonly string[]): readonly Step[] => [
  ...sessions.map((choice) => ({ action: "SessionEnds", choice })),
  ...open
    .filter(({ operation, session }) => operation.f === "close" && sessions.includes(session))
    .map(({ id }) => ({ action: "TakesEffect", choice: { id } })),
]

/** The sessions that take some of these nodes with them when they end. */
const sessionsOf = (state: VisibleZooKeeper, paths: ReadonlySet<ZnodePath>): readonly string[] => [
  ...new Set([...paths].flatMap((path) => newestOf(nodeAt(state, path)).facts.session ?? [])),
]
