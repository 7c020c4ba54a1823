// Puts a TCP relay into each connection between the servers of a Kafka cluster, so that `ServerLinks` can cut it
// without root. Clients still connect directly.

import type { RelayConnection, RelayInterceptor } from "../wire/relay.ts"
import { type ClusterPorts, type RealClusterPlan, usesZooKeeper } from "./kafka-settings.ts"
import { parseReleaseLine } from "./releases.ts"
import type { ServerLinks } from "./server-links.ts"
import type { ServerProcesses, ServerProperties } from "./server-processes.ts"

const host = "127.0.0.1"
/** The listener for other brokers. */
const peerListener = "PEERS"
const defaultProtocols =
  "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_PLAINTEXT:SASL_PLAINTEXT,SASL_SSL:SASL_SSL"
/**
 * From 3.9 on, a quorum's leader tells the others its advertised address. In earlier releases, a controller must not
 * advertise one.
 */
const firstLineWithAdvertisedControllers = 309
/** In a request, the client id follows the size, API key, version, correlation id and its own length. */
const clientIdOffset = 14

/**
 * Starts the relays of one server, and returns its settings with all connections to other servers routed through
 * relays.
 */
export async function routeThroughRelays(
  server: number,
  settings: ServerProperties,
  cluster: { plan: RealClusterPlan; ports: ClusterPorts; processes: ServerProcesses; links: ServerLinks },
): Promise<ServerProperties> {
  const { plan, ports, processes, links } = cluster
  const intercept = (connection: RelayConnection) => identifyCaller(connection, server, links)
  const routed = { ...settings }
  const advertised = String(settings["advertised.listeners"] ?? settings.listeners)
    .split(",")
    .filter((listener) => !listener.startsWith("CONTROLLER:"))

  if (plan.brokers.includes(server)) {
    const [port = 0] = await processes.ports(1)
    const relayPort = await processes.startRelay({ target: { host, port }, intercept })
    const protocols = settings["listener.security.protocol.map"] ?? defaultProtocols
    routed.listeners = `${settings.listeners},${peerListener}://${host}:${port}`
    routed["listener.security.protocol.map"] = `${protocols},${peerListener}:PLAINTEXT`
    routed["inter.broker.listener.name"] = peerListener
    advertised.push(`${peerListener}://${host}:${relayPort}`)
  }
  if (plan.controllers.includes(server)) {
    const port = ports.advertisedController(server)
    await processes.startRelay({ port, target: { host, port: ports.controller(server) }, intercept })
    if (parseReleaseLine(plan.release) >= firstLineWithAdvertisedControllers)
      advertised.push(`CONTROLLER://${host}:${port}`)
  }
  if (usesZooKeeper(plan))
    routed["zookeeper.connect"] = await relayZooKeeper(String(settings["zookeeper.connect"]), server, processes, links)
  if (advertised.length > 0) routed["advertised.listeners"] = advertised.join(",")
  return routed
}

/** Returns the connect string for one broker. */
async function relayZooKeeper(
  connect: string,
  broker: number,
  processes: ServerProcesses,
  links: ServerLinks,
): Promise<string> {
  const [servers = ""] = connect.split("/")
  const relayed: string[] = []
  for (const address of servers.split(",")) {
    const { hostname, port } = new URL(`zookeeper://${address}`)
    const relayPort = await processes.startRelay({
      target: { host: hostname, port: Number(port) },
      intercept(connection) {
        links.add(connection, { from: broker, to: "zookeeper" })
        return (bytes) => bytes
      },
    })
    relayed.push(`${host}:${relayPort}`)
  }
  return relayed.join(",") + connect.slice(servers.length)
}

/**
 * All servers dial the same advertised address, so only the client id tells who calls. Its first number is the caller's
 * id: `2`, `raft-client-2`, `broker-2-fetcher-0`. The interceptor returns the bytes to forward, and holds them back
 * until it has the whole client id.
 */
function identifyCaller(connection: RelayConnection, to: number, links: ServerLinks): RelayInterceptor {
  let head = Buffer.alloc(0)
  let isIdentified = false
  return (bytes) => {
    if (isIdentified) return bytes
    head = Buffer.concat([head, bytes])
    if (head.length < clientIdOffset) return Buffer.alloc(0)
    const end = clientIdOffset + head.readInt16BE(clientIdOffset - 2)
    if (head.length < end) return Buffer.alloc(0)
    const clientId = head.toString("utf8", clientIdOffset, end)
    const from = /\d+/.exec(clientId)?.[0]
    if (from !== undefined)
      links.add(connection, { from: Number(from), to, isReplication: clientId.includes("-fetcher-") })
    isIdentified = true
    return head
  }
}
