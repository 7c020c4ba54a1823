// The public entry points `startCluster` and `startEnsemble`, and the type of a running cluster.

import type { CaughtRequest, Faults, RequestWatcher, RunningTimeout, Trigger, Undo } from "./faults/types.ts"
import type {
  ClusterOptions,
  ClusterStatus,
  ListenerOptions,
  NewRecord,
  RecordOptions,
  SecurityProtocol,
  StoredRecord,
} from "./types.ts"
import type { EnsembleOptions, ServedEnsemble } from "./zookeeper/types.ts"

/** How clients reach a cluster through one listener. */
export interface ServedListener {
  /** `host:port` of each broker. Broker ids start at 1. */
  readonly brokers: string[]
  /** The comma-separated addresses, for `bootstrap.servers`. */
  readonly bootstrapServers: string
  /** The addresses as a `kafka://` URL, for `testServer`. */
  readonly url: string
  /** For `security.protocol`. */
  readonly protocol: SecurityProtocol
  /** The `host:port` that each broker listens on. It differs from `brokers` with `advertise`. */
  readonly bound: string[]
  /** The CA of a generated TLS certificate, as PEM text. */
  readonly ca: string | undefined
  /** Closes its ports and connections. */
  close(): Promise<void>
}

/** A Kafka cluster for tests, in this process and in memory. Its addresses are those of the listener `main`. */
export interface ServedCluster extends Faults, Omit<ServedListener, "close"> {
  /** The settings in the options `cluster`, `set` and `settings` that have no effect. */
  readonly ignoredSettings: readonly string[]
  /** The open listeners by name. */
  readonly listeners: Readonly<Record<string, ServedListener>>
  /** Opens another listener. Giving each client its own tells their requests apart. */
  listen(name: string, options?: ListenerOptions): Promise<ServedListener>
  /** The URL of the HTTP API, if the `http` option is set. */
  readonly httpUrl: string | undefined
  /**
   * Injects a fault at a request: calls `act` once, when `trigger` matches. `act` must be synchronous.
   *
   * @example
   * cluster.at({ api: "Produce", moment: "appended" }, ({ broker }) => cluster.crash(broker))
   * cluster.at({ api: "OffsetCommit", error: "REBALANCE_IN_PROGRESS" })
   */
  at(trigger: Trigger, act?: (request: CaughtRequest) => void): { readonly hasFired: boolean }
  /** Like `at`, for every moment of every request, until the returned function is called. */
  watch(watcher: RequestWatcher): Undo
  /**
   * Injects a fault, and returns its undo. Events such as `moveLeader` end at once, and have nothing to undo.
   *
   * @example
   * const reconnect = cluster.inject("cut", 1, "clients")
   */
  inject<Name extends keyof Faults>(fault: Name, ...args: Parameters<Faults[Name]>): Undo
  /** The running timeouts of groups and transactions. */
  timeouts(): RunningTimeout[]
  /** Lets the chosen timeouts expire now, including those that start as a result. Returns their number. */
  expire(isChosen: (timeout: RunningTimeout) => boolean): number
  /** Runs a fault command of `quorate serve`, such as `crash 2`. */
  run(command: string): void
  /** With `internal`, it includes the partitions of internal topics. */
  status(options?: { readonly internal?: boolean }): ClusterStatus
  /** The broker id of the partition's leader. Throws if there is no running leader. */
  leaderOf(topic: string, partition: number): number
  /**
   * The broker id of a coordinator. Like a client's lookup, it creates the internal topic. Throws if none is running.
   */
  coordinatorOf(of: "groups" | "transactions"): number
  /** Writes a record once with `acks=all`, and returns its offset. It retries through faults, by default for 30 s. */
  produce(topic: string, record: NewRecord, timeoutMs?: number): Promise<number>
  /** The records that a consumer could read now, ordered by partition and offset. */
  records(topic: string, options?: RecordOptions): StoredRecord[]
  /** The group's committed offsets, such as `{ "orders-0": 5 }`. */
  committedOffsets(group: string): Record<string, number>
  /** From now on, fetches and rebalances do not wait, so that consumers close quickly at the end of a test. */
  drain(): void
  /** Resolves when the cluster has stopped, which an HTTP request can cause too. */
  readonly stopped: Promise<void>
  /** Closes all ports, connections and timers. It then rejects if an `at` callback has thrown. */
  stop(): Promise<void>
}

/**
 * Starts an in-memory Kafka cluster for real clients, by default on free loopback ports. Quorate's model of Kafka
 * computes the responses. The cluster runs in the calling thread, so do not block that thread or fake its timers.
 *
 * @example
 * const cluster = await startCluster({ topics: { orders: 2 } })
 * const kafka = new Kafka({ brokers: cluster.brokers })
 * cluster.crash(cluster.leaderOf("orders", 0))
 * await cluster.stop()
 */
export async function startCluster(options: ClusterOptions = {}): Promise<ServedCluster> {
  // A program that serves nothing does not load the wire layer.
  const { startServer } = await import("./start.ts")
  return (await startServer(options)).cluster
}

/**
 * Starts an in-memory ZooKeeper ensemble for real clients, like `startCluster`. Quorate's model of ZooKeeper computes
 * the responses.
 *
 * @example
 * const ensemble = await startEnsemble({ servers: 3 })
 * const client = zookeeper.createClient(ensemble.connectString)
 * ensemble.crash() // the leader
 * await ensemble.stop()
 */
export async function startEnsemble(options: EnsembleOptions = {}): Promise<ServedEnsemble> {
  const { serveEnsemble } = await import("./zookeeper/start.ts")
  return serveEnsemble(options)
}
