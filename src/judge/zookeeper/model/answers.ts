import type { Path } from "../../../model/zookeeper/state.ts"
import { type Changed, changedBefore, changedBy, deletionsAfter } from "./changes.ts"
import { type Facts, meets, type Need } from "./facts.ts"
import { momentsOf, withMoment } from "./moments.ts"
import { nodeIn, withNodes } from "./nodes.ts"
import { named, unnamed } from "./numbered-names.ts"
import { type Answer, isRead, type Operation, type Read, type Shown, writesOf } from "./operations.ts"
import { type ChangeId, type Clock, join, type Place, placeAfter, start, withZxid } from "./order.ts"
import { withoutReadersFor } from "./readers.ts"
import { receiving } from "./receiving.ts"
import { keeps, type Rules } from "./rules.ts"
import { connected, withNewSession } from "./sessions.ts"
import { withFields } from "./sharing.ts"
import { childrenOf, clientOf, type Node, nodeAt, type Request, type VisibleZooKeeper } from "./state.ts"
import { withWatch } from "./watches.ts"
import { refusalsOf } from "./writes.ts"

/** All states after a client has received an answer to its request. */
export function* answered(before: VisibleZooKeeper, request: Request, answer: Answer): Iterable<VisibleZooKeeper> {
  const state = { ...before, open: before.open.filter(({ id }) => id !== request.id) }
  const { operation, client } = request
  if (operation.f === "connect") {
    yield answer.error === undefined ? connected(state, request, answer.session) : state
    return
  }
  const isWrite = operation.f === "close" || writesOf(operation).length > 0
  if (answer.error === undefined && isWrite) {
    for (const after of afterChange(state, request, answer))
      yield operation.f === "close" ? withNewSession(after, client) : withoutReadersFor(after, request)
  } else if (request.change === undefined)
    for (const after of afterReading(state, request, answer)) yield isWrite ? withoutReadersFor(after, request) : after
}

/** All states after a client has learnt that its write has taken effect. */
function* afterChange(state: VisibleZooKeeper, request: Request, answer: Answer): Iterable<VisibleZooKeeper> {
  for (const { state: next, change } of changesBy(state, request, answer)) {
    const order = answer.zxid === undefined ? next.order : withZxid(next.order, change, answer.zxid)
    if (order === undefined) continue
    const at = join(order, clientOf(next, request.client).at, placeAfter(order, change))
    const after = receiving({ ...next, order }, request.client, at, [change], answer.zxid)
    if (after !== undefined) yield after
  }
}

/** All changes that a write can have made. */
function* changesBy(state: VisibleZooKeeper, request: Request, answer: Answer): Iterable<Changed> {
  if (request.change !== undefined) {
    const known = withResults(withNames(state, request, answer), request, answer, request.change)
    if (known !== undefined) yield { state: known, change: request.change }
    return
  }
  const now = changedBy(state, request, answer)
  if (now !== undefined) yield now
  for (const deletion of deletionsAfter(state, request)) {
    const before = changedBefore(state, request, deletion, answer)
    if (before !== undefined) yield before
  }
}

/** The state with the names of sequential nodes. Undefined if these cannot be their names. */
function withNames(state: VisibleZooKeeper, { id, operation }: Request, answer: Answer): VisibleZooKeeper | undefined {
  const results = operation.f === "multi" ? (answer.results ?? []) : [answer]
  let next: VisibleZooKeeper | undefined = state
  for (const [index, write] of writesOf(operation).entries()) {
    const [from, to] = [unnamed(write.path, id), results[index]?.path]
    if (next !== undefined && to !== undefined && nodeIn(next.nodes, from) !== undefined) next = named(next, from, to)
  }
  return next
}

/** The state with what an answer says about a change that was made before. Undefined if it says something else. */
function withResults(
  state: VisibleZooKeeper | undefined,
  { operation }: Request,
  answer: Answer,
  change: ChangeId,
): VisibleZooKeeper | undefined {
  if (state === undefined) return undefined
  const results = operation.f === "multi" ? (answer.results ?? []) : [answer]
  const shown = new Map<Path, Shown | undefined>()
  for (const [index, write] of writesOf(operation).entries())
    if (write.f !== "check") shown.set(results[index]?.path ?? write.path, results[index]?.node)
  const changed: Record<Path, Node> = {}
  for (const [path, node] of shown) {
    const known = nodeAt(state, path)
    const index = known.versions.findIndex(({ by }) => by === change)
    const version = known.versions[index]
    if (version === undefined || node === undefined || version.facts.exists === false) continue
    const facts = { exists: true, ...node }
    if (meets(version.facts, { facts }) === "no") return undefined
    changed[path] = {
      ...known,
      versions: known.versions.with(index, { ...version, facts: { ...version.facts, ...facts } }),
    }
  }
  return withFields(state, { nodes: withNodes(state.nodes, changed) })
}

/** Reads, syncs and refused writes change nothing. They show how things were at one moment. */
function* afterReading(state: VisibleZooKeeper, request: Request, answer: Answer): Iterable<VisibleZooKeeper> {
  const { operation, client: name } = request
  const client = clientOf(state, name)
  const { order, rules } = state
  const floor = keeps(rules, "clients-never-go-back") ? client.at : start
  const isWrite = writesOf(operation).length > 0
  let at = join(order, join(order, floor, leastFor(state, request, answer)), isWrite ? client.wrote : start)
  if (answer.zxid !== undefined) at = join(order, at, { clock: { answers: 0, zxid: answer.zxid }, also: [] })
  for (const needs of isRead(operation) ? [needsOf(state, operation, answer)] : refusalsOf(state, request, answer))
    for (const moment of momentsOf(state, at, needs, isRead(operation) && operation.watch === true)) {
      const seen = withListing(withMoment(state, moment), operation, answer, moment.at)
      const after = seen && receiving(seen, name, moment.at, moment.after, answer.zxid)
      if (after !== undefined)
        yield isRead(operation)
          ? withWatch(after, name, operation, isMissing(answer))
          : withEarlierWrites(after, request, answer)
    }
}

/** Notes where a list of children was read. */
function withListing(
  state: VisibleZooKeeper | undefined,
  operation: Operation,
  { children }: Answer,
  at: Place,
): VisibleZooKeeper | undefined {
  if (state === undefined || operation.f !== "children" || children === undefined) return state
  const node = nodeAt(state, operation.path)
  const listed = node.listed === undefined ? at : join(state.order, node.listed, at)
  return withFields(state, { nodes: withNodes(state.nodes, { [operation.path]: withFields(node, { listed }) }) })
}

/** A server handles the writes of a session in their order. What was sent before a refused one was done by then, or never. */
function withEarlierWrites(state: VisibleZooKeeper, request: Request, { zxid }: Answer): VisibleZooKeeper {
  if (writesOf(request.operation).length === 0) return state
  const by = { answers: state.order.now.answers, zxid: zxid ?? Number.MAX_SAFE_INTEGER }
  const limited = (all: readonly Request[]) =>
    all.map((one) =>
      one.session === request.session && one.id < request.id && one.by === undefined ? { ...one, by } : one,
    )
  return { ...state, open: limited(state.open), lost: limited(state.lost) }
}

/** What an answer must show at least. A refused write was checked after everything that had happened before it was sent. */
function leastFor(state: VisibleZooKeeper, { operation, since }: Request, { zxid }: Answer): Place {
  const isFresh = isRead(operation)
    ? operation.final === true
    : operation.f !== "sync" || isFreshSync(state.rules, since, zxid)
  return isFresh ? { clock: since, also: [] } : start
}

const isFreshSync = ({ sync }: Rules, since: Clock, zxid: number | undefined): boolean =>
  sync === "barrier" || (sync === "leader" && zxid !== undefined && isOfLeader(since, zxid))

/** Whether a leader of this epoch had made all changes that were known by then. */
const isOfLeader = (since: Clock, zxid: number): boolean => epochOf(zxid) >= epochOf(since.zxid)

const epochOf = (zxid: number): number => Math.floor(zxid / 2 ** 32)

/** What a read shows of nodes. */
export function needsOf(state: VisibleZooKeeper, { f, path }: Read, answer: Answer): readonly Need[] {
  if (answer.error !== undefined && !isMissing(answer)) return []
  const facts: Facts = isMissing(answer) ? { exists: false } : { exists: true, ...answer.node }
  const { children } = answer
  if (f !== "children" || children === undefined) return [{ path, facts }]
  const listed = children.map((name) => (path === "/" ? `/${name}` : `${path}/${name}`))
  const others = childrenOf(state, path).filter((child) => !listed.includes(child))
  return [
    { path, facts },
    ...listed.map((child) => ({ path: child, facts: { exists: true } })),
    ...others.map((child) => ({ path: child, facts: { exists: false } })),
  ]
}

/** Whether an answer says that a node does not exist. */
const isMissing = ({ error, exists }: Answer): boolean => error === "NoNode" || exists === false
