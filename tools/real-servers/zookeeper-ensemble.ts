import { ensureJars } from "./jars.ts"
import type { ServerRelease } from "./releases.ts"
import { ServerLinks } from "./server-links.ts"
import { ServerProcesses, type ServerProperties } from "./server-processes.ts"
import { startupPolling, waitFor } from "./waiting.ts"
import { startEnsembleRelays } from "./zookeeper-relays.ts"
import { modeOf, type RealZooKeeperServer, startZooKeeper, zookeeperName } from "./zookeeper-server.ts"

interface EnsembleNetwork {
  /** Routes all connections between the servers through relays, so that `links` can cut them. */
  readonly hasRelays?: boolean
}

/** Real ZooKeeper servers on this machine, with ids from 1 on. */
export class ZooKeeperEnsemble {
  readonly servers: readonly RealZooKeeperServer[]
  readonly processes: ServerProcesses
  readonly #classpath: string
  readonly #links = new ServerLinks()
  /**
   * With relays, which are TCP proxies: for each server id, the ensemble with the relay ports that this server must
   * dial.
   */
  #relayedViews: ReadonlyMap<number, readonly RealZooKeeperServer[]> | undefined

  private constructor(servers: readonly RealZooKeeperServer[], processes: ServerProcesses, classpath: string) {
    this.processes = processes
    this.servers = servers
    this.#classpath = classpath
  }

  /** An ensemble of which no server has started yet. The jars of a Kafka release below 4.0 have a ZooKeeper too. */
  static async stopped(
    size: number,
    release: ServerRelease,
    settings: ServerProperties = {},
    { hasRelays }: EnsembleNetwork = {},
  ): Promise<ZooKeeperEnsemble> {
    const { classpath } = await ensureJars(release)
    const processes = new ServerProcesses()
    const ports = await processes.ports(3 * size)
    const servers = Array.from({ length: size }, (_, index) => {
      const [clientPort, peerPort, electionPort] = ports.slice(3 * index) as [number, number, number]
      return { id: index + 1, clientPort, peerPort, electionPort, settings }
    })
    const ensemble = new ZooKeeperEnsemble(servers, processes, classpath)
    if (hasRelays) ensemble.#relayedViews = await startEnsembleRelays(servers, processes, ensemble.#links)
    return ensemble
  }

  static async start(
    size = 3,
    release: ServerRelease = "zookeeper-3.9.4",
    settings: ServerProperties = {},
    network: EnsembleNetwork = {},
  ): Promise<ZooKeeperEnsemble> {
    const ensemble = await ZooKeeperEnsemble.stopped(size, release, settings, network)
    await ensemble.processes.starting(async () => {
      for (const server of ensemble.servers) ensemble.restart(zookeeperName(server))
      await ensemble.ready()
    })
    return ensemble
  }

  /** The addresses of all servers, as `quorate test` takes them. */
  get url(): string {
    return `zookeeper://${this.servers.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(",")}`
  }

  get links(): ServerLinks {
    if (this.#relayedViews === undefined) throw new Error("To cut links, start the ensemble with `hasRelays`.")
    return this.#links
  }

  restart(name: string): void {
    const server = this.servers.find((one) => zookeeperName(one) === name)
    if (server === undefined) return
    startZooKeeper(this.processes, this.#classpath, server, this.#relayedViews?.get(server.id) ?? this.servers)
  }

  /** The process name of a server that reports this mode, such as `leader`. */
  async serverWith(role: string): Promise<string | undefined> {
    const modes = await Promise.all(this.servers.map(modeOf))
    const server = this.servers.find((_, index) => modes[index] === role)
    return server && zookeeperName(server)
  }

  /** Waits until every server serves. */
  async ready(): Promise<void> {
    await waitFor(
      "all ZooKeeper servers to serve",
      async () => (await Promise.all(this.servers.map(modeOf))).every((mode) => mode !== undefined),
      startupPolling,
    )
  }

  close(): Promise<void> {
    return this.processes.close()
  }
}
