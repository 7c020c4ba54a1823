import { sameData } from "../../../src/engine/data.ts"
import { emptyTree } from "../../../src/model/zookeeper/data/tree.ts"
import type { DataTree } from "../../../src/model/zookeeper/state.ts"
import type { ZooKeeperEvent } from "./zookeeper-history.ts"
import { isWrite, respondToRead, respondToWrite, written } from "./zookeeper-store.ts"

interface Client {
  /** The tree that it has seen last. */
  readonly at: number
  readonly request: ZooKeeperEvent | null
  /** The newest tree when it sent its request. */
  readonly since: number
  /** What came of its write, and the tree after that. */
  readonly written: { readonly answer: ZooKeeperEvent; readonly at: number } | null
}

interface Lost {
  readonly process: unknown
  readonly request: ZooKeeperEvent
}

/** One tree after another, and how far each client has come. */
interface Possible {
  readonly log: readonly DataTree[]
  readonly clients: Readonly<Record<string, Client>>
  readonly lost: readonly Lost[]
}

const newClient: Client = { at: 0, request: null, since: 0, written: null }

/**
 * How many events of a small history one log of trees explains. This tries every order of all writes before every event. It is
 * slow, and simple enough to be right: what a write does is decided by the protocol model.
 */
export function explainedByOneLog(events: readonly ZooKeeperEvent[]): number {
  let all: readonly Possible[] = [{ log: [emptyTree()], clients: {}, lost: [] }]
  for (const [index, event] of events.entries()) {
    all = distinct(withUnseen(all).flatMap((one) => after(one, event)))
    if (all.length === 0) return index
  }
  return events.length
}

function distinct(all: Iterable<Possible>): readonly Possible[] {
  return [...new Map([...all].map((one) => [JSON.stringify(one), one])).values()]
}

function withUnseen(some: readonly Possible[]): readonly Possible[] {
  const all = new Map(some.map((one) => [JSON.stringify(one), one]))
  for (const one of all.values()) for (const next of unseen(one)) all.set(JSON.stringify(next), next)
  return [...all.values()]
}

/** A write takes effect that somebody has sent. Earlier ones of the same client come to nothing then. */
function* unseen(one: Possible): Iterable<Possible> {
  for (const [process, client] of Object.entries(one.clients)) {
    if (client.request === null || client.written !== null || !isWrite(client.request)) continue
    const { log, answer } = write(one.log, client.request)
    const lost = one.lost.filter((other) => String(other.process) !== process)
    const written = { answer, at: log.length - 1 }
    yield { log, lost, clients: { ...one.clients, [process]: { ...client, written } } }
  }
  for (const [index, { process, request }] of one.lost.entries()) {
    const { log, answer } = write(one.log, request)
    const lost = one.lost.filter((other, at) => at > index || other.process !== process)
    if (answer.type === "ok") yield { ...one, log, lost }
  }
}

function write(log: readonly DataTree[], request: ZooKeeperEvent) {
  const tree = log.at(-1) ?? emptyTree()
  const { result, next } = written({ zxid: log.length - 1, tree }, request)
  return { log: next.tree === tree ? log : [...log, next.tree], answer: respondToWrite(result) }
}

function after(one: Possible, event: ZooKeeperEvent): readonly Possible[] {
  const process = String(event.process)
  const client = one.clients[process] ?? newClient
  const { request, written, since } = client
  const withClient = (next: Partial<Client>, lost = one.lost): Possible => ({
    ...one,
    lost,
    clients: { ...one.clients, [process]: { ...client, request: null, written: null, ...next } },
  })
  if (event.type === "invoke") return [withClient({ request: event, since: one.log.length - 1 })]
  if (request === null) return []
  if (event.type === "info") {
    const isOpen = isWrite(request) && written === null
    return [withClient({}, isOpen ? [...one.lost, { process: event.process, request }] : one.lost)]
  }
  if (isWrite(request))
    return written !== null && agrees(event, written.answer)
      ? [withClient({ at: Math.max(client.at, written.at) })]
      : []
  const first = request.final === true || request.f === "sync" ? Math.max(client.at, since) : client.at
  return one.log.flatMap((tree, at) =>
    at >= first && agrees(event, respondToRead(request, tree)) ? [withClient({ at })] : [],
  )
}

/** Whether a response says nothing else, as far as it was recorded. */
const agrees = (event: ZooKeeperEvent, right: ZooKeeperEvent): boolean =>
  event.type === right.type &&
  ["error", "version", "value", "exists", "children"].every(
    (field) => event[field] === undefined || right[field] === undefined || sameData(event[field], right[field]),
  )
