// The plan of a real Kafka cluster on this machine, and the ports and the `server.properties` that follow from it.

import type { KafkaRelease } from "./releases.ts"
import type { ServerProperties } from "./server-processes.ts"

export interface RealClusterPlan {
  readonly release: KafkaRelease
  /** With ZooKeeper, the first one becomes the controller. */
  readonly brokers: readonly number[]
  /** The addresses of ZooKeeper servers that run already. Without them, the cluster starts one of its own. */
  readonly zookeeper?: string
  /** The servers of the KRaft quorum. They may be brokers too. Without any, the cluster uses ZooKeeper. */
  readonly controllers: readonly number[]
  /** For KRaft: controllers can join and leave the quorum while it runs (KIP-853). */
  readonly hasDynamicQuorum?: boolean
  /** For KRaft: the levels of features that are not to have their defaults. */
  readonly features?: { readonly [feature: string]: number }
  /** For one server with KRaft: more listeners, such as `SSL://127.0.0.1:9094`. */
  readonly listeners?: readonly string[]
  /** For KRaft: users, as `kafka-storage format --add-scram` takes them. */
  readonly scramUsers?: readonly string[]
  /** Settings for every server, beside those that a small cluster needs. */
  readonly settings?: ServerProperties
  /** Changes the complete settings of a server, for example to put a relay between it and another one. */
  readonly adjust?: (server: number, settings: ServerProperties) => ServerProperties
  /** Routes all connections between servers through relays, so that `links` can cut them. It applies after `adjust`. */
  readonly hasRelays?: boolean
  readonly javaOptions?: readonly string[]
  /** Folder with classes of Kafka to use in place of those in the jars. */
  readonly classes?: string | undefined
}

/** Whether a cluster keeps its metadata in ZooKeeper, and not in a KRaft quorum. */
export const usesZooKeeper = ({ controllers }: RealClusterPlan): boolean => controllers.length === 0

const smallClusterSettings: ServerProperties = {
  "num.network.threads": 2,
  "num.io.threads": 4,
  "log.cleaner.dedupe.buffer.size": 4_000_000,
  "default.replication.factor": 3,
  "min.insync.replicas": 2,
  "auto.create.topics.enable": false,
  "offsets.topic.num.partitions": 1,
  "transaction.state.log.num.partitions": 1,
}

/** Times that are so short that a cluster gets over a fault in about two seconds. */
export const shortTimeouts: ServerProperties = {
  "replica.lag.time.max.ms": 1500,
  "replica.fetch.wait.max.ms": 100,
  "replica.fetch.backoff.ms": 100,
  "replica.socket.timeout.ms": 2000,
  "controller.socket.timeout.ms": 2000,
  "controlled.shutdown.retry.backoff.ms": 200,
  "zookeeper.session.timeout.ms": 1500,
  // By default this is as short as the session, and a broker that cannot connect in time gives up its start.
  "zookeeper.connection.timeout.ms": 30_000,
  "broker.session.timeout.ms": 1500,
  "broker.heartbeat.interval.ms": 200,
  "controller.quorum.election.timeout.ms": 400,
  "controller.quorum.election.backoff.max.ms": 200,
  "controller.quorum.fetch.timeout.ms": 800,
  "controller.quorum.request.timeout.ms": 800,
}

/** The ports of a cluster: one for ZooKeeper, and one for each role of each server. */
export class ClusterPorts {
  readonly #plan: RealClusterPlan
  readonly #free: readonly number[]
  readonly #controllerRelays: readonly number[]

  constructor(plan: RealClusterPlan, free: readonly number[], controllerRelays: readonly number[]) {
    this.#plan = plan
    this.#controllerRelays = controllerRelays
    this.#free = free
  }

  static countFor({ brokers, controllers }: RealClusterPlan): number {
    return 1 + brokers.length + controllers.length
  }

  get zookeeper(): number {
    return this.#free[0] ?? 0
  }

  broker(id: number): number {
    return this.#portOf(id, this.#plan.brokers, 1)
  }

  controller(id: number): number {
    return this.#portOf(id, this.#plan.controllers, 1 + this.#plan.brokers.length)
  }

  /** Where other servers reach a controller: at its relay, if it has one. */
  advertisedController(id: number): number {
    return this.#controllerRelays[this.#plan.controllers.indexOf(id)] ?? this.controller(id)
  }

  /** 0 if the server does not have that role. */
  #portOf(id: number, servers: readonly number[], firstIndex: number): number {
    return servers.includes(id) ? (this.#free[firstIndex + servers.indexOf(id)] ?? 0) : 0
  }
}

/** The configuration of a server: how it finds the others, and what the plan asks for. */
export function buildServerSettings(server: number, plan: RealClusterPlan, ports: ClusterPorts): ServerProperties {
  const broker = `PLAINTEXT://127.0.0.1:${ports.broker(server)}`
  const common = { ...smallClusterSettings, ...plan.settings }
  if (usesZooKeeper(plan))
    return {
      ...common,
      "broker.id": server,
      listeners: broker,
      "zookeeper.connect": plan.zookeeper ?? `127.0.0.1:${ports.zookeeper}`,
    }

  const controller = `CONTROLLER://127.0.0.1:${ports.controller(server)}`
  const roles = [
    ...(plan.brokers.includes(server) ? [{ role: "broker", listener: broker }] : []),
    ...(plan.controllers.includes(server) ? [{ role: "controller", listener: controller }] : []),
  ]
  const addresses = plan.controllers.map((id) => ({ id, address: `127.0.0.1:${ports.advertisedController(id)}` }))
  const quorum: ServerProperties = plan.hasDynamicQuorum
    ? { "controller.quorum.bootstrap.servers": addresses.map(({ address }) => address).join(",") }
    : { "controller.quorum.voters": addresses.map(({ id, address }) => `${id}@${address}`).join(",") }
  return {
    ...common,
    ...quorum,
    "node.id": server,
    "process.roles": roles.map(({ role }) => role).join(","),
    listeners: [...roles.map(({ listener }) => listener), ...(plan.listeners ?? [])].join(","),
    "controller.listener.names": "CONTROLLER",
  }
}
