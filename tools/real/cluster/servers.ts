import { setTimeout as sleep } from "node:timers/promises"
import { type ActiveCut, isCutFromQuorum } from "../../../src/driver/instance/cuts.ts"
import { brokerIdsOf, type ClusterShape, type ServerEvent } from "../../../src/driver/instance/recording.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { ensureJars } from "../../real-servers/jars.ts"
import { RealKafkaCluster } from "../../real-servers/kafka-cluster.ts"
import { usesZooKeeper } from "../../real-servers/kafka-settings.ts"
import { checkRelease } from "../../real-servers/releases.ts"
import type { ServerProcesses } from "../../real-servers/server-processes.ts"
import { startupPolling } from "../../real-servers/waiting.ts"
import { ZooKeeperEnsemble } from "../../real-servers/zookeeper-ensemble.ts"
import { InconclusiveRoundError } from "./errors.ts"
import { KraftQuorum } from "./kraft-quorum.ts"
import type { RealQuorum } from "./quorum.ts"
import {
  canDescribe,
  hasQuorum,
  idsOf,
  type ServerStatuses,
  statusesAfter,
  statusOf,
  whyImpossible,
  withStatusAfter,
} from "./runnable.ts"
import { buildBrokerSettings, type RealClusterOptions, sessionMsOf } from "./settings.ts"
import { ZooKeeperQuorum } from "./zookeeper-quorum.ts"

const serversMax = 9

/** Waits until a server has exited. It throws `InconclusiveRoundError` if that takes too long. */
export type WaitForStop = () => Promise<void>

/** Starts the brokers and the quorum of a real cluster, applies server events to them, and tracks their statuses. */
export class RealServers {
  readonly kafka: RealKafkaCluster
  readonly quorum: RealQuorum
  #statuses: ServerStatuses
  #cut: ActiveCut

  private constructor(shape: ClusterShape, kafka: RealKafkaCluster, quorum: RealQuorum) {
    this.kafka = kafka
    this.quorum = quorum
    this.#statuses = statusesAfter(shape, [])
  }

  static async start(shape: ClusterShape, options: RealClusterOptions): Promise<RealServers> {
    const { release, mode } = shape
    checkRelease(release, mode)
    if (![shape.brokers, shape.quorum].every((count) => upTo(serversMax).includes(count)))
      throw new QuorateError(
        "USAGE",
        `A real cluster has 1 to ${serversMax} brokers, and as many servers in its quorum.`,
      )
    await ensureJars(release, options.say)
    const settings = { ...buildBrokerSettings(shape, sessionMsOf(shape, options)), ...options.settings }
    const hasRelays = shape.hasRelays === true
    const brokers = brokerIdsOf(shape)
    const plan = { ...options, release, hasRelays, brokers, settings }
    if (mode === "kraft") {
      const controllers = upTo(shape.brokers + shape.quorum)
        .filter((id) => !brokers.includes(id))
        .slice(0, shape.quorum)
      const kafka = await RealKafkaCluster.start({ ...plan, controllers })
      return new RealServers(shape, kafka, new KraftQuorum(kafka))
    }
    const ensemble = await ZooKeeperEnsemble.start(shape.quorum, release, {}, { hasRelays })
    try {
      const kafka = await RealKafkaCluster.start({
        ...plan,
        controllers: [],
        zookeeper: ensemble.url.replace(/^\w+:\/\//, ""),
      })
      return new RealServers(shape, kafka, new ZooKeeperQuorum(ensemble))
    } catch (error) {
      await ensemble.close()
      throw error
    }
  }

  get statuses(): ServerStatuses {
    return { ...this.#statuses, cut: this.#cut }
  }

  get canDescribe(): boolean {
    return canDescribe(this.#statuses, usesZooKeeper(this.kafka.plan) ? "zookeeper" : "kraft")
  }

  async quorumLeader(): Promise<number | undefined> {
    if (this.#cut?.role === "quorum" && (await this.quorum.isServing(this.#cut.id))) return undefined
    return hasQuorum(this.#statuses) ? this.quorum.leaderOf(this.members("quorum")) : undefined
  }

  /** The servers that are up and reach the quorum. */
  members(role: ServerEvent["role"]): readonly number[] {
    return this.up(role).filter((id) => !isCutFromQuorum(this.#cut, role, id))
  }

  /** The servers that should run, and are not paused. */
  up(role: ServerEvent["role"]): readonly number[] {
    return idsOf(this.#statuses, role).filter((id) => statusOf(this.#statuses, role, id) === "up")
  }

  /** The servers that should run, and have ended by themselves. */
  ended(role: ServerEvent["role"]): readonly number[] {
    return this.up(role).filter((id) => {
      const [processes, name] = this.processOf(role, id)
      return processes.hasEnded(name)
    })
  }

  processOf(role: ServerEvent["role"], id: number): readonly [processes: ServerProcesses, name: string] {
    return role === "broker" ? [this.kafka.processes, `${id}`] : [this.quorum.processes, this.quorum.nameOf(id)]
  }

  /** Signals or starts a process. It waits only for the end of a process that is killed or stopped. */
  async act(event: ServerEvent): Promise<void> {
    const { is, role, id } = event
    const obstacle = whyImpossible(this.#statuses, event)
    if (obstacle !== undefined) throw new QuorateError("USAGE", `Cannot ${is}: ${obstacle}.`)
    this.#statuses = withStatusAfter(this.#statuses, event)
    if (is === "start-empty") (role === "broker" ? this.kafka : this.quorum).replaceDisk(id)
    const [processes, name] = this.processOf(role, id)
    if (is === "cut") this.#cutLinks(event)
    else if (is === "heal") this.#healLinks()
    else if (is === "stop") await waitForStop(processes.stop(name), processes, name)
    else if (is !== "start" && is !== "start-empty") await processes[is](name)
    else if (role === "broker") this.kafka.restart(id)
    else this.quorum.start(id)
  }

  /**
   * Begins to shut a broker down. Unlike `act`, it lets the broker count as up until its controlled shutdown is over. That can
   * last as long as another broker is paused, so the time limit starts only when the caller waits.
   */
  beginStop(id: number): WaitForStop {
    const { processes } = this.kafka
    const stopped = processes.stop(`${id}`).then(() => {
      this.#statuses = withStatusAfter(this.#statuses, { is: "stop", role: "broker", id })
    })
    return () => waitForStop(stopped, processes, `${id}`)
  }

  async close(): Promise<void> {
    await Promise.all([this.kafka.close(), this.quorum.close()])
  }

  #cutLinks(cut: ServerEvent): void {
    this.#cut = cut
    if (cut.role === "quorum") {
      this.quorum.isolate(cut.id)
      return
    }
    const { plan, links } = this.kafka
    if (cut.from !== "quorum") for (const other of plan.brokers) if (other !== cut.id) links.cut(cut.id, other)
    if (cut.from !== "brokers")
      for (const other of [...plan.controllers, "zookeeper"] as const) links.cut(cut.id, other)
  }

  #healLinks(): void {
    this.#cut = undefined
    this.kafka.links.healAll()
    this.quorum.heal()
  }
}

async function waitForStop(stopped: Promise<void>, processes: ServerProcesses, name: string): Promise<void> {
  const isLate = await Promise.race([stopped, sleep(startupPolling.seconds * 1000, true, { ref: false })])
  if (isLate) throw new InconclusiveRoundError("restless", `a server does not stop.\n${processes.lastLines(name)}`)
}
