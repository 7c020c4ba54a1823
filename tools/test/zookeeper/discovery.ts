// Checks that a ZooKeeper ensemble is reachable and safe to test, and probes which requests it supports.

import { QuorateError } from "../../../src/support/errors.ts"
import { printable } from "../../strict/core/text.ts"
import type { ZooKeeperCapabilities } from "../../strict/zookeeper/state.ts"
import { asConnectionError, ConnectionError } from "../../wire/connection-error.ts"
import { formatAddress } from "../../wire/url.ts"
import { requests, type ZooKeeperWireRequest } from "../../wire/zookeeper/requests.ts"
import { ownPrefix } from "../options.ts"
import { configuredCauses, probeSessionKind } from "./constraints.ts"
import { closeSession, type EnsembleDialer } from "./dialer.ts"
import type { TestRootNodes } from "./roots.ts"

/** The nodes that ZooKeeper and ClickHouse Keeper make for themselves. */
const systemNodes = ["zookeeper", "keeper"]

/** How many of other people's nodes a message names. */
const named = 3

/** Makes sure that every server responds and that the test may write, and finds out which requests are offered. */
export async function discoverEnsemble(
  dialer: EnsembleDialer,
  roots: TestRootNodes,
  chroot: string,
): Promise<ZooKeeperCapabilities> {
  await Promise.all(dialer.addresses.map((_, server) => checkReachable(dialer, server)))
  try {
    await refuseShared(roots, chroot || "/", dialer.connectOptions.allowShared)
    return await probeCapabilities(dialer, roots)
  } catch (error) {
    const leftovers = await roots.close()
    if (!(error instanceof ConnectionError)) throw error
    const left = leftovers.length === 0 ? "" : `. The node ${leftovers.join(", ")} may be left`
    throw new QuorateError(
      "UNREACHABLE",
      `${dialer.addresses.map(formatAddress).join(",")}: ${printable(error.message)}${left}`,
    )
  }
}

async function checkReachable(dialer: EnsembleDialer, server: number): Promise<void> {
  const connected = await dialer.newSession(server).catch(asConnectionError)
  if (!(connected instanceof ConnectionError)) return closeSession(connected.connection)
  const address = dialer.addresses.map(formatAddress)[server]
  throw new QuorateError("UNREACHABLE", `cannot open a session at ${address}: ${printable(connected.message)}`)
}

async function refuseShared(roots: TestRootNodes, path: string, allowShared: boolean): Promise<void> {
  const first = await roots.call({ f: "sync", path })
  if (first.error === "SessionClosedRequireAuth")
    throw new ConnectionError("denied", `${configuredCauses.get(first.error)}`)
  const { error, children = [] } = await roots.call({ f: "children", path })
  if (error === "NoNode" && path !== "/")
    throw new QuorateError("USAGE", `the node ${path} of the URL does not exist. Create it first`)
  const foreign = children.filter(
    (name) => !name.startsWith(ownPrefix) && !(path === "/" && systemNodes.includes(name)),
  )
  if (allowShared || (error === undefined && foreign.length === 0)) return
  const more = foreign.length > named ? ` and ${foreign.length - named} more` : ""
  const found =
    error === undefined
      ? `holds other people's nodes: ${printable(foreign.toSorted().slice(0, named).join(", "))}${more}`
      : `cannot be listed (${error}), and may hold other people's nodes`
  throw new QuorateError(
    "USAGE",
    `the node ${path} ${found}. A test can crash a server. To test it anyway, add --allow-shared`,
  )
}

/**
 * ZooKeeper cannot list its requests, and a server may close the connection at one that it lacks. So each gets a
 * session.
 */
async function probeCapabilities(dialer: EnsembleDialer, roots: TestRootNodes): Promise<ZooKeeperCapabilities> {
  const path = roots.newName()
  const { error } = await roots.create(path)
  if (error !== undefined)
    throw new QuorateError(
      "USAGE",
      `the server refuses to create the node ${path}: ${[error, configuredCauses.get(error)].filter(Boolean).join(", because ")}`,
    )
  const isOffered = async (request: ZooKeeperWireRequest, isWatch = false): Promise<boolean> => {
    const { connection } = await dialer.newSession(0)
    const reply = await connection.send(request).catch(asConnectionError)
    await closeSession(connection)
    // A response that cannot be read is a finding of the runs.
    if (reply instanceof ConnectionError) return reply.kind === "garbled"
    // WatchManagerOptimized has no persistent watches, and throws.
    const isOptimized = isWatch && reply.error === "MarshallingError"
    dialer.hasOptimizedWatches ||= isOptimized
    return reply.error !== "Unimplemented" && !isOptimized
  }
  const [create2, getChildren2, setWatches, addWatch] = await Promise.all([
    isOffered(requests.operation({ f: "create", path: `${path}/a`, value: "" }, { create2: true })),
    isOffered(requests.operation({ f: "children", path }, { getChildren2: true })),
    isOffered(requests.setWatches(0, { data: [], exists: [`${path}/b`], children: [] })),
    isOffered(requests.addWatch(`${path}/b`, false), true),
  ])
  dialer.sessions = await probeSessionKind(dialer, path)
  await roots.remove(path)
  return { servers: dialer.addresses.length, create2, getChildren2, setWatches, addWatch }
}
