// The handler of each ZooKeeper request. Reads come from the model's data tree, and writes are committed through its
// driver.

import { contentOf } from "../../../src/model/zookeeper/served/nodes.ts"
import type { ServedZkWrite } from "../../../src/model/zookeeper/served/writes.ts"
import { read } from "../../../src/model/zookeeper/serving/reads.ts"
import { rearm } from "../../../src/model/zookeeper/serving/watches.ts"
import type { ClientConnection, DataTree, WatchName, Znode, ZnodePath } from "../../../src/model/zookeeper/state.ts"
import { DecodeError } from "../../wire/decode-error.ts"
import type { DecodedZooKeeperCall } from "../../wire/zookeeper/server-requests.ts"
import type { ZooKeeperServerResponse } from "../../wire/zookeeper/server-responses.ts"
import type { EnsembleConnection } from "./connection.ts"
import { fromWire, toWire } from "./zxids.ts"

type CallOf<Op extends DecodedZooKeeperCall["op"]> = Extract<DecodedZooKeeperCall, { op: Op }>

/** A connection, and what its server remembers of it in the model. */
interface Caller {
  readonly from: EnsembleConnection
  readonly known: { -readonly [Field in keyof ClientConnection]: ClientConnection[Field] }
}

const watchesMax = 20_000
const watchedPathMax = 4096

/** By `AddWatchMode`. */
const persistentTables = ["persistentWatches", "recursiveWatches"] as const
const allTables = ["childWatches", "dataWatches", ...persistentTables] as const

/** By `WatcherType`. */
const tablesOfType = [
  [],
  ["childWatches"],
  ["dataWatches"],
  allTables,
  ["persistentWatches"],
  ["recursiveWatches"],
] as const

export const watchCount = (known: ClientConnection): number =>
  allTables.reduce((sum, table) => sum + (known[table]?.length ?? 0), 0)

const handlers: {
  readonly [Op in DecodedZooKeeperCall["op"]]: (call: CallOf<Op>, caller: Caller) => ZooKeeperServerResponse
} = {
  create: writeOne,
  delete: writeOne,
  setData: writeOne,
  setAcl: writeOne,
  // A `check` is served only as a part of a multi.
  check: () => ({ error: "Unimplemented" }),
  multi: ({ parts }, caller) => writeAll(parts, caller),
  exists: readNode,
  getData: readNode,
  getChildren: readNode,
  getAcl: (call, caller) => readNode({ ...call, op: "getData", watch: false }, caller),
  // A follower at rest has all that its leader has.
  sync: ({ path }) => ({ path }),
  addWatch: ({ path, kind }, { known }) => addWatches(known, kind, [path]),
  setWatches,
  checkWatches: findWatches,
  removeWatches: findWatches,
  auth: ({ scheme, secret }, { from }) => (from.identity.add(scheme, secret) ? {} : { error: "AuthFailed" }),
  ping: () => ({}),
  closeSession(_, { from, known }) {
    from.ensemble.sessions.end(known.session, from)
    return {}
  },
}

/** The names that triggers take. */
export const requestNames: readonly string[] = [...Object.keys(handlers), "connect"]

export const respondTo = (call: DecodedZooKeeperCall, caller: Caller): ZooKeeperServerResponse =>
  checkSessionMoved(call, caller) ?? handlers[call.op](call as never, caller)

const singleWrites: readonly DecodedZooKeeperCall["op"][] = ["create", "delete", "setData", "setAcl"]

/**
 * Only the leader knows that a session has moved (`PrepRequestProcessor`). So a follower still serves all but writes.
 */
function checkSessionMoved(call: DecodedZooKeeperCall, { from, known }: Caller): ZooKeeperServerResponse | undefined {
  const { driver, sessions } = from.ensemble
  if (sessions.leases.get(known.session)?.owner === from) return undefined
  if (call.op === "closeSession" || call.op === "auth") return undefined
  if (call.op === "multi" && call.parts.length === 0) return undefined
  const isWrite = call.op === "multi" || singleWrites.includes(call.op)
  // In ZooKeeper, a rejected write uses up a zxid too, so an empty transaction is committed.
  if (isWrite) driver.write(known.session, [], Date.now())
  return isWrite || from.server === driver.leader ? { error: "SessionMoved" } : undefined
}

function writeOne(write: ServedZkWrite, caller: Caller): ZooKeeperServerResponse {
  const { parts, error } = writeAll([write], caller)
  return parts?.[0] ?? { error }
}

function writeAll(writes: readonly ServedZkWrite[], caller: Caller): ZooKeeperServerResponse {
  const { identity, ensemble } = caller.from
  const resolved = writes.map((write) => ("acl" in write ? { ...write, acl: identity.resolved(write.acl) } : write))
  const { written, error } = ensemble.driver.write(caller.known.session, resolved, Date.now())
  return { error, parts: written.map(({ path, node }) => ({ path, ...(node && describeNode(node)) })) }
}

function readNode(
  call: CallOf<"exists" | "getData" | "getChildren">,
  { from, known }: Caller,
): ZooKeeperServerResponse {
  const { driver } = from.ensemble
  if (call.op === "exists" && call.path.includes("\0")) return { error: "BadArguments" }
  if (!call.path.startsWith("/")) return { error: "NoNode" }
  if (call.watch) checkWatchLimit(known, [call.path])
  // This also sets the watch. The last argument collects data for the model's own clients, which is not needed here.
  const result = read(driver.state, from.server, from.name, call, {})
  const { tree } = driver.server(from.server)
  const node = tree.nodes[call.path]
  return result.ok
    ? { children: sortInHashOrder(result.children ?? [], call.path, tree), ...(node && describeNode(node)) }
    : { error: result.error }
}

function describeNode(node: Znode): ZooKeeperServerResponse {
  const { bytes, acl, ...counts } = contentOf(node)
  const stat = {
    ...counts,
    version: node.version,
    // `cversion` counts the creations and deletions of children, and the deletions are `creates - numChildren`.
    cversion: 2 * node.creates - counts.numChildren,
    dataLength: bytes?.length ?? 0,
    czxid: toWire(node.czxid),
    mzxid: toWire(node.mzxid),
    pzxid: toWire(node.pzxid),
    ephemeralOwner: toWire(node.ephemeralOwner ?? 0),
  }
  return { bytes, acl, stat }
}

function checkWatchLimit(known: ClientConnection, paths: readonly string[]): void {
  if (watchCount(known) + paths.length > watchesMax || paths.some(({ length }) => length > watchedPathMax))
    throw new DecodeError("it has more than 20,000 watches, or one on a path of more than 4,096 characters")
}

function addWatches(known: Caller["known"], mode: number, paths: readonly string[]): ZooKeeperServerResponse {
  const table = persistentTables[mode]
  if (table === undefined) return { error: "MarshallingError" }
  checkWatchLimit(known, paths)
  known[table] = [...new Set([...(known[table] ?? []), ...paths])]
  return {}
}

/**
 * Restores a client's watches after a reconnect. `once` has the ordinary watches, which fire now if their node has
 * changed since `lastZxid`. `lasting` has the persistent and the recursive ones.
 */
function setWatches(
  { once, lasting, lastZxid }: CallOf<"setWatches">,
  { from, known }: Caller,
): ZooKeeperServerResponse {
  const { driver } = from.ensemble
  checkWatchLimit(known, Object.values(once).flat())
  for (const [kind, paths] of Object.entries(once)) {
    const watches = paths.map((path) => `${kind}:${path}` as WatchName)
    rearm(driver.state, from.server, from.name, driver.server(from.server).tree, watches, fromWire(lastZxid))
  }
  for (const [mode, paths] of lasting.entries()) addWatches(known, mode, paths)
  return {}
}

function findWatches(
  { op, path, kind }: CallOf<"checkWatches" | "removeWatches">,
  { known }: Caller,
): ZooKeeperServerResponse {
  const tables = tablesOfType[kind]?.filter((table) => known[table]?.includes(path)) ?? []
  if (op === "removeWatches")
    for (const table of tables) known[table] = known[table]?.filter((one) => one !== path) ?? []
  return tables.length > 0 ? {} : { error: "NoWatcher" }
}

/** `String.hashCode`, spread as `HashMap` does. */
function javaHash(text: string): number {
  const hash = text.split("").reduce((sum, unit) => (Math.imul(sum, 31) + unit.charCodeAt(0)) | 0, 0)
  return hash ^ (hash >>> 16)
}

/**
 * ZooKeeper lists children in the order of a Java `HashSet`. A sorted list would hide the bug of a lock that forgets to
 * sort.
 */
function sortInHashOrder(names: readonly string[], parent: ZnodePath, { nodes }: DataTree): readonly string[] {
  // A `HashSet` has a power of two of buckets, and is at most three quarters full. Within a bucket, the older child comes first.
  const buckets = Math.max(8, 2 ** Math.ceil(Math.log2(names.length / 0.75)))
  const created = (name: string): number => nodes[`${parent === "/" ? "" : parent}/${name}`]?.czxid ?? 0
  return names
    .map((name) => ({ name, bucket: javaHash(name) & (buckets - 1) }))
    .sort((a, b) => a.bucket - b.bucket || created(a.name) - created(b.name))
    .map(({ name }) => name)
}
