import { rmSync } from "node:fs"
import { join } from "node:path"
import type { ServerProcesses } from "../../real-servers/server-processes.ts"
import type { ZooKeeperEnsemble } from "../../real-servers/zookeeper-ensemble.ts"
import { modeOf, zookeeperName } from "../../real-servers/zookeeper-server.ts"
import { ZooKeeperWireSession } from "../../wire/zookeeper/session.ts"
import { responseTimeoutMs } from "./ask.ts"
import type { ControllerView, MetadataByBroker, RealQuorum } from "./quorum.ts"
import { readZnodes } from "./znodes.ts"

/** Controls the ZooKeeper servers of a real cluster, and reads Kafka's metadata from them. */
export class ZooKeeperQuorum implements RealQuorum {
  readonly processes: ServerProcesses
  readonly #ensemble: ZooKeeperEnsemble
  #isolated: number | undefined

  constructor(ensemble: ZooKeeperEnsemble) {
    this.processes = ensemble.processes
    this.#ensemble = ensemble
  }

  nameOf(id: number): string {
    return zookeeperName({ id })
  }

  start(id: number): void {
    this.#ensemble.restart(this.nameOf(id))
  }

  replaceDisk(id: number): void {
    // `version-2` is the folder with ZooKeeper's snapshots and transaction logs.
    rmSync(join(this.processes.home(this.nameOf(id)), "version-2"), { recursive: true, force: true })
  }

  isolate(id: number): void {
    this.#isolated = id
    for (const other of this.#ensemble.servers) this.#ensemble.links.cut(id, other.id)
  }

  heal(): void {
    this.#isolated = undefined
    this.#ensemble.links.healAll()
  }

  /** A server reports its mode only while it serves clients. */
  async isServing(id: number): Promise<boolean> {
    const server = this.#ensemble.servers[id - 1]
    return server !== undefined && (await modeOf(server)) !== undefined
  }

  async leaderOf(up: readonly number[]): Promise<number | undefined> {
    const modes = await Promise.all(this.#ensemble.servers.filter(({ id }) => up.includes(id)).map(modeOf))
    const leaders = up.filter((_, index) => modes[index] !== "follower")
    return leaders.length === 1 && !modes.includes(undefined) ? leaders[0] : undefined
  }

  async read(brokerMetadata: MetadataByBroker): Promise<ControllerView | string> {
    const server = this.#ensemble.servers.find(
      ({ id }) => id !== this.#isolated && this.processes.isRunning(this.nameOf(id)),
    )
    const session = new ZooKeeperWireSession(responseTimeoutMs, { onWatch: () => {}, onDisconnect: () => {} })
    try {
      const isConnected = server !== undefined && (await session.connect(server.clientPort)) === "connected"
      const stored = isConnected ? await readZnodes(session, [...brokerMetadata.keys()]) : undefined
      return stored !== undefined && session.isConnected ? stored : "ZooKeeper does not respond"
    } finally {
      await session.close()
    }
  }

  close(): Promise<void> {
    return this.#ensemble.close()
  }
}
