import type { ZkResult } from "../../../src/model/zookeeper/data/operations.ts"
import { buildTree } from "../../../src/model/zookeeper/data/tree.ts"
import { drawRequest } from "../../../src/oracle/history/zookeeper/random-requests.ts"
import { newRandom } from "../../../src/support/seeded-random.ts"
import { eventsOf, type ZooKeeperLogEntry } from "./zookeeper-log.ts"
import { isWrite, respondToRead, respondToWrite, type TreeVersion, written } from "./zookeeper-store.ts"

export type ZooKeeperEvent = Readonly<Record<string, unknown>>

/** The size of a generated history, and what its responses tell. */
export interface ZooKeeperHistorySize {
  readonly operations: number
  readonly clients?: number
  readonly paths?: readonly string[]
  /** The nodes that exist at the start. */
  readonly nodes?: readonly string[]
  /** How many of the writes get no answer, from 0 to 1. */
  readonly lost?: number
  /** `zxid`: everything. `version`: no zxids. `value`: neither zxids nor versions. */
  readonly tells?: "zxid" | "version" | "value"
  readonly watches?: boolean
  /** How many different values clients write. By default each write has its own. */
  readonly values?: number
  readonly seed?: number
}

export interface Watch {
  readonly kind: "data" | "child"
  readonly path: string
}

interface Client {
  readonly process: number
  /** The moment that its server has come to. */
  at: number
  request: ZooKeeperEvent | null
  /** What came of its write, and when. */
  written: { readonly result: ZkResult; readonly at: number } | null
  watches: Watch[]
}

/** What the clients of a correct store see: one tree after another, on servers that lag behind. */
export function* zooKeeperHistory({
  operations,
  clients: count = 3,
  paths = ["/a", "/b", "/a/x"],
  nodes = [],
  lost = 0.02,
  tells = "zxid",
  watches = false,
  values = operations,
  seed = 1,
}: ZooKeeperHistorySize): Iterable<ZooKeeperEvent> {
  const random = newRandom(seed)
  const log: ZooKeeperLogEntry[] = [
    { zxid: 10, events: [], tree: buildTree(nodes.map((path) => ({ path, data: null }))) },
  ]
  const clients = Array.from(
    { length: count },
    (_, process): Client => ({ process, at: 0, request: null, written: null, watches: [] }),
  )
  yield { format: "quorate-history/1", system: "zookeeper", config: { nodes } }
  for (const { process } of clients) {
    yield { process, type: "invoke", f: "connect" }
    yield { process, type: "ok", session: `0x10000${process}` }
  }
  for (let asked = 0; asked < operations || clients.some(({ request }) => request !== null);) {
    const client = clients[random.below(count)] as Client
    const { process, request } = client
    if (request === null) {
      if (asked === operations) continue
      client.request = { process, type: "invoke", ...drawRequest(random, paths, watches, `v${asked % values}`) }
      asked += 1
      yield client.request
    } else if (client.written === null && isWrite(request)) {
      const isLost = random.below(1_000) < lost * 1_000
      if (!isLost || random.below(2) === 0) client.written = write(log, request)
      if (!isLost) continue
      Object.assign(client, { request: null, written: null })
      yield { process, type: "info", error: "ConnectionLoss" }
    } else {
      const to =
        client.written?.at ?? Math.max(client.at, log.length - 1 - (request.f === "sync" ? 0 : random.below(4)))
      yield* eventsOn(client, log, to)
      yield { process, ...without(tells, answerOf(client, log[to] as TreeVersion)) }
      Object.assign(client, { request: null, written: null })
    }
  }
  const last = { process: count, at: log.length - 1, written: null, watches: [] }
  for (const path of paths) {
    const request = { process: count, type: "invoke", f: "get", path, final: true }
    yield request
    yield { process: count, ...without(tells, answerOf({ ...last, request }, log.at(-1) as TreeVersion)) }
  }
}

/** Adds the next moment, and returns what came of the write. */
function write(log: ZooKeeperLogEntry[], request: ZooKeeperEvent): NonNullable<Client["written"]> {
  const { result, next } = written(log.at(-1) as TreeVersion, request)
  const parts = result.ok ? ((request.operations ?? [request]) as readonly ZooKeeperEvent[]) : []
  log.push({ ...next, events: parts.flatMap(({ f, path }) => eventsOf(f, path as string)) })
  return { result, at: log.length - 1 }
}

const answerOf = (
  { request, written: write }: Pick<Client, "request" | "written">,
  moment: TreeVersion,
): ZooKeeperEvent => ({
  ...(write === null ? respondToRead(request as ZooKeeperEvent, moment.tree) : respondToWrite(write.result)),
  zxid: moment.zxid,
})

function without(tells: string, { zxid, version, ...event }: ZooKeeperEvent): ZooKeeperEvent {
  return {
    ...event,
    ...(tells === "zxid" && { zxid }),
    ...(tells !== "value" && version !== undefined && { version }),
  }
}

/** A server moves on. It sends the events of watches, and sets the watch that its client asks for. */
function* eventsOn(client: Client, log: readonly ZooKeeperLogEntry[], to: number): Iterable<ZooKeeperEvent> {
  const { process, request } = client
  // Without a watch there is nothing to send, and a long history has many moments to compare.
  if (client.watches.length === 0) client.at = Math.max(client.at, to)
  for (; client.at < to; client.at += 1)
    for (const { path, event } of (log[client.at + 1] as ZooKeeperLogEntry).events) {
      const isFired = isFiredBy(path, event)
      if (client.watches.some(isFired)) yield { process, type: "event", f: "watch", path, event }
      client.watches = client.watches.filter((watch) => !isFired(watch))
    }
  const { f, path, watch } = (request ?? {}) as { readonly f: string; readonly path: string; readonly watch?: true }
  const isThere = (log[to] as TreeVersion).tree.nodes[path] !== undefined
  if (watch && (isThere || f === "exists")) client.watches.push({ kind: f === "children" ? "child" : "data", path })
}

export const isFiredBy =
  (path: string, event: string) =>
  (watch: Watch): boolean =>
    watch.path === path && (event === "NodeDeleted" || (watch.kind === "child") === (event === "NodeChildrenChanged"))
