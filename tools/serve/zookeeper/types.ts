import type { Moment, Trigger, Undo } from "../faults/types.ts"
import type { ClusterOptions, TriggerStatus } from "../types.ts"

/* What users see of a served ensemble. */

export interface EnsembleOptions
  extends Pick<ClusterOptions, "port" | "host" | "advertise" | "http" | "httpHost" | "log"> {
  /** From 1 to 7. Default: 3. */
  readonly servers?: number | undefined
  /** Settings of zoo.cfg, such as `tickTime` or `maxSessionTimeout`. */
  readonly set?: Readonly<Record<string, string | number | boolean>> | undefined
  /** The memory limit for znodes, in bytes. Default: 512 MiB. */
  readonly memory?: number | undefined
}

/** How clients reach an ensemble through one listener. */
export interface EnsembleListener {
  /** `host:port` of each server. Server ids start at 1. */
  readonly servers: string[]
  /** The comma-separated addresses, as ZooKeeper's clients take them. */
  readonly connectString: string
  /** The addresses as a `zookeeper://` URL, for `testServer`. */
  readonly url: string
  /** Closes its ports and connections. */
  close(): Promise<void>
}

/**
 * Fault injection. Each method returns when the ensemble has settled, and throws if the fault is not possible now.
 * A `client` is a session id, such as `0x100000001`, or the name of a listener. Default: all clients.
 */
export interface EnsembleFaults {
  /** Kills a server, by default the leader. Its data is kept. */
  crash(server?: number): void
  /** Restarts a server. A running server crashes first. */
  restart(server: number): void
  /** Creates a network partition between a server, by default the leader, and the other servers. */
  isolate(server?: number): void
  /** Creates a network partition between two servers. */
  cut(server: number, from: number): void
  /** Nothing passes between a client and the servers, not even the end of a connection. It all arrives after `heal`. */
  silence(client?: string): void
  /** Closes a client's connection. Its session lives on. */
  disconnect(client?: string): void
  /** Expires a client's session now, which deletes its ephemeral nodes. */
  expireSession(client?: string): void
  /** Ends all network partitions and all silence. */
  heal(): void
}

/** The request that matched a trigger. */
export interface ZooKeeperRequest {
  /**
   * `connect`, or the operation, such as `create`, `getChildren` or `ping`. Variants such as create2 have the plain
   * name.
   */
  readonly api: string
  /** The path in the request, or in the first operation of a multi. */
  readonly path: string | undefined
  readonly server: number
  /** The name of the listener that received it. */
  readonly listener: string
  /** The session id. A `connect` for a new session has none at `received`. */
  readonly session: string | undefined
  /** Only at `done`: the error, such as `NoNode`, or the path of a new node. */
  readonly response: { readonly error?: string | undefined; readonly path?: string | undefined } | undefined
  /** Closes the connection. This loses the request at `received`, and the response at `done`. */
  lose(): void
  /** Delays the request at `received`, and the response at `done`. Later messages of the connection wait behind it. */
  delay(ms: number): void
}

export interface SessionStatus {
  /** The negotiated timeout. */
  readonly timeoutMs: number
  /** The listener of its last connection. */
  readonly listener: string
  /** The server that it is connected to. */
  readonly server: number | null
  readonly ephemerals: readonly string[]
}

export interface EnsembleStatus {
  readonly servers: Readonly<Record<number, "leader" | "follower" | "looking" | "down">>
  /** By session id. */
  readonly sessions: Readonly<Record<string, SessionStatus>>
  /** The faults that last until they are undone, as commands such as `crash 2`. */
  readonly faults: readonly string[]
  /** The last 1,000 triggers, oldest first. */
  readonly triggers: readonly TriggerStatus[]
}

export interface StoredNode {
  /** As UTF-8 text. */
  readonly data: string | null
  readonly version: number
  /** The id of the session that owns an ephemeral node. */
  readonly owner: string | null
}

/** A ZooKeeper ensemble for tests, in this process and in memory. Its addresses are those of the listener `main`. */
export interface ServedEnsemble extends EnsembleFaults, Omit<EnsembleListener, "close"> {
  /** The names in the option `set` that have no effect. */
  readonly ignoredSettings: readonly string[]
  /** The URL of the HTTP API, if the `http` option is set. */
  readonly httpUrl: string | undefined
  /** Opens another port on each server. Giving each client its own lets a fault hit one client across its sessions. */
  listen(name: string): Promise<EnsembleListener>
  /**
   * Injects a fault at a request: calls `act` once, when `trigger` matches. Its moments are `received` and `done`.
   *
   * @example
   * ensemble.at({ api: "create" }, (request) => request.lose())
   */
  at(trigger: Omit<Trigger, "error">, act: (request: ZooKeeperRequest) => void): { readonly hasFired: boolean }
  /** Like `at`, for every moment of every request, until the returned function is called. */
  watch(watcher: (request: ZooKeeperRequest, moment: Moment) => void): Undo
  /**
   * Runs the leader's periodic check now, which removes the container nodes that have lost their last child. It needs a
   * quorum.
   */
  checkContainers(): void
  /** Calls `watcher` for each container that a check removes. `isEarly` is set for `checkContainers`. */
  watchContainers(watcher: (removal: { path: string; intervalMs: number; isEarly: boolean }) => void): Undo
  /** Injects a fault, and returns its undo. */
  inject<Name extends keyof EnsembleFaults>(fault: Name, ...args: Parameters<EnsembleFaults[Name]>): Undo
  /** Runs a fault command of `quorate serve --zookeeper`, such as `crash 2`. */
  run(command: string): void
  status(): EnsembleStatus
  /** All znodes by their paths, as the latest leader had them. */
  nodes(): Record<string, StoredNode>
  /** Resolves when the ensemble has stopped, which an HTTP request can cause too. */
  readonly stopped: Promise<void>
  /** Closes all ports, connections and timers. It then rejects if an `at` callback has thrown. */
  stop(): Promise<void>
}
