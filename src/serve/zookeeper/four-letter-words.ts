import { contentOf } from "../../model/zookeeper/served/nodes.ts"
import type { Connection } from "./connection.ts"
import { watchCount } from "./handlers.ts"
import { roleOf } from "./status.ts"
import { inHex } from "./zxids.ts"

/** The release whose behaviour the ensemble has. Clients parse this form. */
const version = "3.9.4-quorate, built on 01/01/1970 00:00 UTC"

const lines = (separator: string, values: object, prefix = ""): string =>
  Object.entries(values)
    .map(([name, value]) => `${prefix}${name}${separator}${value}\n`)
    .join("")

const neighboursOf = ({ keeper, server }: Connection): readonly Connection[] =>
  [...keeper.connections].filter((one) => one.server === server)

/** Under the names of `mntr`. In the model, no request takes time or waits in a queue. */
function metricsOf(asker: Connection): Readonly<Record<string, string | number | undefined>> {
  const { driver, packets, sessions } = asker.keeper
  const server = driver.server(asker.server)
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
    packets_received: packets.get(asker.server)?.received,
    packets_sent: packets.get(asker.server)?.sent,
    num_alive_connections: neighboursOf(asker).length,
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

function summary(asker: Connection, clients = ""): string {
  const metrics = metricsOf(asker)
  return `Zookeeper version: ${version}\n${clients}${lines(": ", {
    "Latency min/avg/max": "0/0.0/0",
    Received: metrics.packets_received,
    Sent: metrics.packets_sent,
    Connections: metrics.num_alive_connections,
    Outstanding: metrics.outstanding_requests,
    Zxid: inHex(asker.keeper.driver.server(asker.server).lastProcessed),
    Mode: metrics.server_state,
    "Node count": metrics.znode_count,
  })}`
}

const clientLines = (asker: Connection): string =>
  neighboursOf(asker)
    .map(({ socket }) => ` /${socket.remoteAddress}:${socket.remotePort}[1]\n`)
    .join("")

/** The words that need a quorum. */
const replies: Readonly<Record<string, (asker: Connection) => string>> = {
  srvr: (asker) => summary(asker),
  stat: (asker) => summary(asker, `Clients:\n${clientLines(asker)}\n`),
  mntr: (asker) => lines("\t", metricsOf(asker), "zk_"),
  conf: ({ socket, keeper, server }) =>
    lines("=", { clientPort: socket.localPort, ...keeper.settings, serverId: server }),
}

export function replyToWord(word: string, asker: Connection): string {
  const isServing = asker.keeper.driver.server(asker.server).role !== "looking"
  if (word === "ruok") return "imok"
  if (word === "isro") return isServing ? "rw" : "null"
  if (word === "envi") return `Environment:\nzookeeper.version=${version}\n`
  const reply = replies[word]
  if (reply === undefined) return `${word} is not executed because it is not in the whitelist.\n`
  return isServing ? reply(asker) : "This ZooKeeper instance is not currently serving requests\n"
}
