// Responds to ZooKeeper's four-letter commands, such as `ruok` and `mntr`, which health checks use.

import { contentOf } from "../../../src/model/zookeeper/served/nodes.ts"
import type { EnsembleConnection } from "./connection.ts"
import { watchCount } from "./handlers.ts"
import { roleOf } from "./status.ts"
import { formatZxid } from "./zxids.ts"

/** The release whose behaviour the ensemble has. Clients parse this form. */
const version = "3.9.4-quorate, built on 01/01/1970 00:00 UTC"

const formatLines = (separator: string, values: object, prefix = ""): string =>
  Object.entries(values)
    .map(([name, value]) => `${prefix}${name}${separator}${value}\n`)
    .join("")

const connectionsToSameServer = ({ ensemble, server }: EnsembleConnection): readonly EnsembleConnection[] =>
  [...ensemble.connections].filter((one) => one.server === server)

/** Under the names of `mntr`. In the model, no request takes time or waits in a queue. */
function collectMetrics(connection: EnsembleConnection): Readonly<Record<string, string | number | undefined>> {
  const { driver, packets, sessions } = connection.ensemble
  const server = driver.server(connection.server)
  const nodes = Object.entries(server.tree.nodes)
  const state = driver.ids.length === 1 ? "standalone" : roleOf(server)
  const followers = driver.ids.filter((id) => roleOf(driver.server(id)) === "follower").length
  return {
    version,
    server_state: state,
    min_latency: 0,
    avg_latency: 0,
    max_latency: 0,
    outstanding_requests: 0,
    packets_received: packets.get(connection.server)?.received,
    packets_sent: packets.get(connection.server)?.sent,
    num_alive_connections: connectionsToSameServer(connection).length,
    global_sessions: sessions.leases.size,
    // ZooKeeper has the root under two names.
    znode_count: nodes.length + 1,
    ephemerals_count: nodes.filter(([, node]) => node.ephemeralOwner !== null).length,
    watch_count: Object.values(server.connections).reduce((sum, one) => sum + watchCount(one), 0),
    approximate_data_size: nodes.reduce(
      (sum, [path, node]) => sum + path.length + (contentOf(node).bytes?.length ?? 0),
      0,
    ),
    ...(state === "leader" && { learners: followers, synced_followers: followers }),
  }
}

function formatSummary(connection: EnsembleConnection, clients = ""): string {
  const metrics = collectMetrics(connection)
  return `Zookeeper version: ${version}\n${clients}${formatLines(": ", {
    "Latency min/avg/max": "0/0.0/0",
    Received: metrics.packets_received,
    Sent: metrics.packets_sent,
    Connections: metrics.num_alive_connections,
    Outstanding: metrics.outstanding_requests,
    Zxid: formatZxid(connection.ensemble.driver.server(connection.server).lastProcessed),
    Mode: metrics.server_state,
    "Node count": metrics.znode_count,
  })}`
}

const clientLines = (connection: EnsembleConnection): string =>
  connectionsToSameServer(connection)
    .map(({ socket }) => ` /${socket.remoteAddress}:${socket.remotePort}[1]\n`)
    .join("")

/** The words that need a quorum. */
const replies: Readonly<Record<string, (connection: EnsembleConnection) => string>> = {
  srvr: (connection) => formatSummary(connection),
  stat: (connection) => formatSummary(connection, `Clients:\n${clientLines(connection)}\n`),
  mntr: (connection) => formatLines("\t", collectMetrics(connection), "zk_"),
  conf: ({ socket, ensemble, server }) =>
    formatLines("=", { clientPort: socket.localPort, ...ensemble.settings, serverId: server }),
}

export function replyToWord(word: string, connection: EnsembleConnection): string {
  const isServing = connection.ensemble.driver.server(connection.server).role !== "looking"
  if (word === "ruok") return "imok"
  if (word === "isro") return isServing ? "rw" : "null"
  if (word === "envi") return `Environment:\nzookeeper.version=${version}\n`
  const reply = replies[word]
  if (reply === undefined) return `${word} is not executed because it is not in the whitelist.\n`
  return isServing ? reply(connection) : "This ZooKeeper instance is not currently serving requests\n"
}
