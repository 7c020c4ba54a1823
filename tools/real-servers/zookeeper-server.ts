// Configures and starts one real ZooKeeper server, and asks it for its role.

import type { Address } from "../wire/dial.ts"
import { fetchServerMode, type ZooKeeperServerMode } from "../wire/zookeeper/mode.ts"
import type { ServerProcesses, ServerProperties } from "./server-processes.ts"

export interface RealZooKeeperServer {
  readonly id: number
  readonly clientPort: number
  /** Ports for the other servers of its ensemble; absent if it stands alone. */
  readonly peerPort?: number
  readonly electionPort?: number
  /** Further lines of its zoo.cfg. ZooKeeper makes a system property of each key that it does not know. */
  readonly settings?: ServerProperties
}

/**
 * A small server. `preAllocSize` is the step in kilobytes by which its transaction log grows, which is 64 MB by
 * default.
 */
const javaOptions = [
  "-Xms16m",
  "-Xmx96m",
  "-XX:+UseSerialGC",
  "-XX:TieredStopAtLevel=1",
  "-Dzookeeper.preAllocSize=1024",
]

/** Short ticks, so that an election takes about a second, and sessions of any length that a client may want. */
const timing: ServerProperties = {
  tickTime: 200,
  initLimit: 50,
  syncLimit: 10,
  minSessionTimeout: 400,
  maxSessionTimeout: 60_000,
}

/** The name of the process of a ZooKeeper server. */
export function zookeeperName({ id }: Pick<RealZooKeeperServer, "id">): string {
  return `zookeeper-${id}`
}

export function startZooKeeper(
  processes: ServerProcesses,
  classpath: string,
  server: RealZooKeeperServer,
  ensemble: readonly RealZooKeeperServer[] = [],
): void {
  const name = zookeeperName(server)
  const dataDir = processes.home(name)
  processes.write(name, "myid", `${server.id}`)
  const members = ensemble.map((one) => [`server.${one.id}`, `127.0.0.1:${one.peerPort}:${one.electionPort}`])
  const file = processes.configure(name, {
    ...timing,
    dataDir,
    clientPort: server.clientPort,
    clientPortAddress: "127.0.0.1",
    maxClientCnxns: 0,
    "admin.enableServer": false,
    ...Object.fromEntries(members),
    ...server.settings,
  })
  processes.start(name, [...javaOptions, "-cp", classpath, "org.apache.zookeeper.server.quorum.QuorumPeerMain", file])
}

export const addressOf = ({ clientPort }: RealZooKeeperServer): Address => ({ host: "127.0.0.1", port: clientPort })

export const modeOf = (server: RealZooKeeperServer): Promise<ZooKeeperServerMode | undefined> =>
  fetchServerMode(addressOf(server), { timeout: 1000 })
