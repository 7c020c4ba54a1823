import { jarsOf } from "./jars.ts"
import { freePorts } from "./ports.ts"
import { ServerProcesses } from "./server-processes.ts"
import { waitFor } from "./waiting.ts"
import { modeOf, startZooKeeper, type ZooKeeperServer, zookeeperName } from "./zookeeper-server.ts"

/** Real ZooKeeper servers on this machine, with ids from 1 on. */
export class ZooKeeperEnsemble {
  readonly servers: readonly ZooKeeperServer[]
  readonly processes = new ServerProcesses()
  readonly #classpath: string

  private constructor(servers: readonly ZooKeeperServer[], classpath: string) {
    this.servers = servers
    this.#classpath = classpath
  }

  static async start(size = 3): Promise<ZooKeeperEnsemble> {
    const { classpath } = jarsOf("zookeeper-3.9.4")
    const ports = await freePorts(3 * size)
    const servers = Array.from({ length: size }, (_, index) => {
      const [clientPort, peerPort, electionPort] = ports.slice(3 * index) as [number, number, number]
      return { id: index + 1, clientPort, peerPort, electionPort }
    })
    const ensemble = new ZooKeeperEnsemble(servers, classpath)
    await ensemble.processes.starting(async () => {
      for (const server of servers) ensemble.restart(zookeeperName(server))
      await ensemble.ready()
    })
    return ensemble
  }

  /** The addresses of all servers, as `quorate test` takes them. */
  get url(): string {
    return `zookeeper://${this.servers.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(",")}`
  }

  restart(name: string): void {
    const server = this.servers.find((one) => zookeeperName(one) === name)
    if (server !== undefined) startZooKeeper(this.processes, this.#classpath, server, this.servers)
  }

  async serverWith(role: string): Promise<string | undefined> {
    const modes = await Promise.all(this.servers.map(modeOf))
    const server = this.servers.find((_, index) => modes[index] === role)
    return server && zookeeperName(server)
  }

  /** Waits until every server serves. */
  async ready(): Promise<void> {
    await waitFor("all ZooKeeper servers to serve", async () =>
      (await Promise.all(this.servers.map(modeOf))).every((mode) => mode !== undefined),
    )
  }

  close(): Promise<void> {
    return this.processes.close()
  }
}
