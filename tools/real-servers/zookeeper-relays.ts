// Puts a TCP relay into each connection between the servers of a ZooKeeper ensemble, so that `ServerLinks` can cut it.

import type { ServerLinks } from "./server-links.ts"
import type { ServerProcesses } from "./server-processes.ts"
import type { RealZooKeeperServer } from "./zookeeper-server.ts"

const host = "127.0.0.1"
/**
 * A new leader opens its peer port late. Since 3.6, a follower dials it five times, 100 ms apart
 * (Learner.connectToLeader). It does not retry a connection that a relay has accepted, so the relay retries for as
 * long.
 */
const peerRetryMs = 400
/** An election connection starts with a protocol version and the caller's id. The length of its address follows. */
const addressLengthOffset = 16
const electionProtocolVersion = -65536n

/**
 * Starts relays from each server to each other one. Returns, by server id, the ensemble as that server must dial it.
 */
export async function startEnsembleRelays(
  servers: readonly RealZooKeeperServer[],
  processes: ServerProcesses,
  links: ServerLinks,
): Promise<ReadonlyMap<number, readonly RealZooKeeperServer[]>> {
  const views = new Map<number, readonly RealZooKeeperServer[]>()

  async function relay(from: RealZooKeeperServer, to: RealZooKeeperServer): Promise<RealZooKeeperServer> {
    const route = { from: from.id, to: to.id }
    const peerPort = await processes.startRelay({
      target: { host, port: to.peerPort ?? 0 },
      retryMs: peerRetryMs,
      intercept(connection) {
        links.add(connection, route)
        return (bytes) => bytes
      },
    })
    const electionPort = await processes.startRelay({
      target: { host, port: to.electionPort ?? 0 },
      intercept(connection) {
        links.add(connection, route)
        const wayBack = views.get(to.id)?.find(({ id }) => id === from.id)
        return (bytes) => replaceCallbackAddress(bytes, wayBack?.electionPort)
      },
    })
    return { ...to, peerPort, electionPort }
  }

  for (const from of servers)
    views.set(from.id, await Promise.all(servers.map((to) => (to === from ? to : relay(from, to)))))
  return views
}

/**
 * Puts the relay's address into the first message of an election connection. A server with a higher id than the caller
 * hangs up and calls back at that address, which would otherwise bypass the relay.
 */
function replaceCallbackAddress(bytes: Buffer, relayPort = 0): Buffer {
  const start = addressLengthOffset + 4
  // Only the first message starts with the version. ZooKeeper sends it in one write.
  if (bytes.length < start || bytes.readBigInt64BE() !== electionProtocolVersion) return bytes
  const address = Buffer.from(`${host}:${relayPort}`)
  const rest = bytes.subarray(start + bytes.readInt32BE(addressLengthOffset))
  const message = Buffer.concat([bytes.subarray(0, start), address, rest])
  message.writeInt32BE(address.length, addressLengthOffset)
  return message
}
