// Starts and controls a real Kafka cluster from a `RealClusterPlan`, which names the release and the ids of the brokers
// and controllers. With `hasRelays`, the servers reach each other through TCP proxies, so that `links` can cut them
// off.

import { existsSync, rmSync } from "node:fs"
import { delimiter, join } from "node:path"
import { type CallOptions, KafkaConnection } from "../wire/kafka/connection.ts"
import { type Api, type KafkaRequests, type KafkaResponses, namedVersions } from "../wire/kafka/messages.ts"
import { ZooKeeperWireSession } from "../wire/zookeeper/session.ts"
import { ensureJars, type ReleaseJars } from "./jars.ts"
import { formatDisks, replaceDisk } from "./kafka-format.ts"
import { routeThroughRelays } from "./kafka-relays.ts"
import { buildServerSettings, ClusterPorts, type RealClusterPlan, usesZooKeeper } from "./kafka-settings.ts"
import { ServerLinks } from "./server-links.ts"
import { ServerProcesses } from "./server-processes.ts"
import { startupPolling, waitFor } from "./waiting.ts"
import { modeOf, type RealZooKeeperServer, startZooKeeper } from "./zookeeper-server.ts"

const javaOptions = ["-Xms64m", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"]

/** The tests put this file beside the jars. With it, a server starts in about half the CPU time. */
export const classArchive = "classes.jsa"

/**
 * A real Kafka cluster on this machine, with KRaft or with ZooKeeper. Each server is a Java process that listens on
 * loopback and keeps its data in a temporary folder. `close` ends them all, and removes that folder.
 */
export class RealKafkaCluster {
  readonly plan: RealClusterPlan
  readonly processes: ServerProcesses
  readonly #classpath: string
  readonly #java: readonly string[]
  readonly #ports: ClusterPorts
  readonly #links = new ServerLinks()
  /** With KRaft: the `directory.id` of each server's log directory. */
  #disks = new Map<number, string>()

  private constructor(
    plan: RealClusterPlan,
    { classpath, folder }: ReleaseJars,
    processes: ServerProcesses,
    ports: ClusterPorts,
  ) {
    this.processes = processes
    this.plan = plan
    this.#classpath = plan.classes === undefined ? classpath : plan.classes + delimiter + classpath
    const archive = join(folder, classArchive)
    const shared = plan.classes === undefined && existsSync(archive) ? [`-XX:SharedArchiveFile=${archive}`] : []
    this.#java = [...javaOptions, ...shared, ...(plan.javaOptions ?? []), "-cp", this.#classpath]
    this.#ports = ports
  }

  static async start(plan: RealClusterPlan): Promise<RealKafkaCluster> {
    const jars = await ensureJars(plan.release)
    const processes = new ServerProcesses()
    const controllerRelays =
      plan.hasRelays && !usesZooKeeper(plan) ? await processes.ports(plan.controllers.length) : []
    const ports = new ClusterPorts(plan, await processes.ports(ClusterPorts.countFor(plan)), controllerRelays)
    const cluster = new RealKafkaCluster(plan, jars, processes, ports)
    await cluster.processes.starting(async () => {
      const servers = [...new Set([...plan.controllers, ...plan.brokers])]
      for (const server of servers) await cluster.#configure(server)
      if (usesZooKeeper(plan)) await cluster.#startZooKeeper()
      else cluster.#disks = await formatDisks(plan, cluster.processes, ports, cluster.#java)
      for (const server of servers) if (!cluster.isRunning(server)) cluster.restart(server)
      await cluster.ready()
    })
    return cluster
  }

  get links(): ServerLinks {
    if (!this.plan.hasRelays) throw new Error("To cut links, start the cluster with `hasRelays`.")
    return this.#links
  }

  /** Starts a broker or a controller, for the first time or again. */
  restart(server: number): void {
    this.processes.start(`${server}`, [...this.#java, "kafka.Kafka", this.settingsFile(server)])
  }

  /** Gives a server that does not run an empty disk. With KRaft the disk is formatted, and has a new id. */
  replaceDisk(server: number): void {
    const data = join(this.processes.home(`${server}`), "data")
    if (usesZooKeeper(this.plan)) rmSync(data, { recursive: true, force: true })
    else this.#disks.set(server, replaceDisk(data))
  }

  /** The path of the `server.properties` that a server runs with. */
  settingsFile(server: number): string {
    return join(this.processes.home(`${server}`), "server.properties")
  }

  isRunning(server: number): boolean {
    return this.processes.isRunning(`${server}`)
  }

  /** The brokers that run. */
  get running(): readonly number[] {
    return this.plan.brokers.filter((broker) => this.isRunning(broker))
  }

  /** With KRaft: the id of the disk of a server, as messages have it. */
  disk(server: number): string {
    return Buffer.from(this.#disks.get(server) ?? "", "base64url").toString("hex")
  }

  /** The addresses of all brokers, as `quorate test` takes them. */
  get url(): string {
    return `kafka://${this.plan.brokers.map((broker) => `127.0.0.1:${this.#ports.broker(broker)}`).join(",")}`
  }

  /** Where a server listens. One with both roles listens there as a broker. */
  port(server: number): number {
    return this.plan.brokers.includes(server) ? this.#ports.broker(server) : this.#ports.controller(server)
  }

  /** Undefined if nobody answers. */
  connect(server: number, timeout?: number): Promise<KafkaConnection | undefined> {
    return KafkaConnection.open({ host: "127.0.0.1", port: this.port(server) }, { timeout }).catch(() => undefined)
  }

  /** Sends one request on a connection of its own, in a version that names topics. Undefined if no response came. */
  async ask<A extends Api>(
    server: number,
    api: A,
    request: KafkaRequests[A],
    options?: CallOptions & { readonly connectTimeout?: number },
  ): Promise<KafkaResponses[A] | undefined> {
    const connection = await this.connect(server, options?.connectTimeout)
    const reply = await connection?.call(api, request, {
      ...options,
      maxVersion: options?.maxVersion ?? namedVersions[api],
    })
    connection?.close()
    return typeof reply === "string" ? undefined : reply
  }

  /** The controller that leads now, as the first broker that knows it says. */
  async controller(): Promise<number | undefined> {
    for (const broker of this.running) {
      const controller = await this.#controllerKnownTo(broker)
      if (controller !== undefined && this.isRunning(controller)) return controller
    }
    return undefined
  }

  /**
   * With ZooKeeper: ends the term of the controller, as a lost session does, and waits for the next one. It may be the
   * same broker, but it has forgotten what it had not sent yet.
   */
  async replaceController(): Promise<void> {
    // The first argument is the session timeout in milliseconds. In a call, `f` names the operation.
    const session = new ZooKeeperWireSession(5000, { onWatch: () => {}, onDisconnect: () => {} })
    const term = async () => (await session.call({ f: "get", path: "/controller_epoch" })).value
    await session.connect(this.#zookeeper.clientPort)
    const before = await term()
    await session.call({ f: "delete", path: "/controller" })
    await waitFor("the next controller", async () => (await term()) !== before)
    await session.close()
  }

  /** Waits until each of these brokers knows all of them. One that only listens may not know the others yet. */
  async ready(brokers = this.plan.brokers): Promise<void> {
    for (const broker of brokers) {
      const knowsAll = async () => {
        if (this.processes.hasEnded(`${broker}`)) throw new Error(`Broker ${broker} has exited.`)
        const metadata = await this.ask(broker, "Metadata", { topics: [] })
        return metadata !== undefined && metadata.brokers.length >= brokers.length
      }
      await waitFor(`broker ${broker} to know all brokers`, knowsAll, startupPolling)
    }
  }

  close(): Promise<void> {
    return this.processes.close()
  }

  get #zookeeper(): RealZooKeeperServer {
    return { id: 1, clientPort: this.#ports.zookeeper }
  }

  /** With KRaft, metadata names any broker as the controller. */
  async #controllerKnownTo(broker: number): Promise<number | undefined> {
    if (usesZooKeeper(this.plan)) return (await this.ask(broker, "Metadata", { topics: [] }))?.controllerId
    const metadataLog = { topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }
    return (await this.ask(broker, "DescribeQuorum", { topics: [metadataLog] }))?.topics[0]?.partitions[0]?.leaderId
  }

  /** Starts ZooKeeper, and then the broker that is to be the controller. */
  async #startZooKeeper(): Promise<void> {
    if (this.plan.zookeeper === undefined) {
      startZooKeeper(this.processes, this.#classpath, this.#zookeeper)
      await waitFor("ZooKeeper to serve", () => modeOf(this.#zookeeper))
    }
    const [first = 0] = this.plan.brokers
    this.restart(first)
    await this.ready([first])
  }

  async #configure(server: number): Promise<void> {
    const data = join(this.processes.home(`${server}`), "data")
    const settings = { ...buildServerSettings(server, this.plan, this.#ports), "log.dirs": data }
    const adjusted = this.plan.adjust?.(server, settings) ?? settings
    const parts = { plan: this.plan, ports: this.#ports, processes: this.processes, links: this.#links }
    this.processes.configure(
      `${server}`,
      this.plan.hasRelays ? await routeThroughRelays(server, adjusted, parts) : adjusted,
    )
  }
}
