/* What users see of a served cluster. These types lead to no others, so they need none of Node. */

/** A record as a consumer would get it. */
export interface StoredRecord {
  readonly partition: number
  readonly offset: number
  readonly timestamp: number
  readonly key: string | null
  readonly value: string | null
  readonly headers: readonly (readonly [key: string, value: string | null])[]
}

/** A record for `produce`. */
export interface NewRecord {
  /** Default: 0. */
  readonly partition?: number | undefined
  readonly key?: string | Uint8Array | null | undefined
  readonly value: string | Uint8Array | null
  /** In milliseconds. Default: now. */
  readonly timestamp?: number | undefined
  readonly headers?: Readonly<Record<string, string | Uint8Array | null>> | undefined
}

export interface RecordOptions {
  /** For each partition, the offset to start at. Default: 0. */
  readonly from?: readonly number[]
  /** Default: `read_committed`. */
  readonly isolation?: "read_committed" | "read_uncommitted"
  /** How keys and values become text. Default: `utf8`. */
  readonly encoding?: "utf8" | "base64"
}

export interface PartitionStatus {
  readonly leader: number | null
  readonly leaderEpoch: number
  readonly replicas: readonly number[]
  readonly isr: readonly number[]
  readonly minInsyncReplicas: number
  /** Whether its `cleanup.policy` has `compact`. */
  readonly isCompacted: boolean
  /** That of its leader, or 0 without one. */
  readonly logStartOffset: number
}

export interface GroupStatus {
  readonly protocol: "classic" | "consumer"
  readonly state: string
  /** With KIP-848, the group epoch. */
  readonly generation: number
  readonly members: readonly {
    readonly memberId: string
    readonly clientId: string
    readonly partitions: readonly string[]
  }[]
}

/** The cluster as its controller and its group coordinator see it. Partitions have names such as `orders-0`. */
export interface ClusterStatus {
  readonly brokers: Readonly<Record<number, "up" | "starting" | "fenced" | "down">>
  /** Without a majority, no controller is active. */
  readonly controllers: Readonly<Record<number, "active" | "standby" | "down">>
  readonly coordinators: Readonly<Record<"groups" | "transactions", number | null>>
  readonly partitions: Readonly<Record<string, PartitionStatus>>
  readonly groups: Readonly<Record<string, GroupStatus>>
  /** The faults that last until they are undone, as commands such as `crash 2`. */
  readonly faults: readonly string[]
  /** The last 1,000 triggers, oldest first. */
  readonly triggers: readonly TriggerStatus[]
}

export interface TriggerStatus {
  /** Such as `at Produce 2 crash it`. */
  readonly command: string
  /** With `not possible`, the request came but the fault failed. */
  readonly state: "waiting" | "fired" | "not possible"
  /** The broker that received the request. */
  readonly broker?: number
  /** The ZooKeeper server that received it. */
  readonly server?: number
  /** Why the fault was not possible. */
  readonly reason?: string
}

export interface TopicOptions {
  readonly partitions?: number | undefined
  readonly replicationFactor?: number | undefined
  /** Topic settings, such as `min.insync.replicas`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>> | undefined
}

export type SecurityProtocol = "PLAINTEXT" | "SSL" | "SASL_PLAINTEXT" | "SASL_SSL"

/** One port on each broker. Clients get the addresses of the listener that they are connected to. */
export interface ListenerOptions {
  /** The port of broker 1. The other brokers use the next ports. Default: 0, which picks free ports. */
  readonly port?: number | undefined
  /** The address to listen on. Default: 127.0.0.1. */
  readonly host?: string | undefined
  /** The `HOST` that clients connect to, or `HOST:PORT` if broker 1's port is mapped to another. Default: `host`. */
  readonly advertise?: string | undefined
  /** Default: the listener's name if that is a protocol, or else what the cluster's `tls` and `users` imply. */
  readonly protocol?: SecurityProtocol | undefined
}

/** The options of a served cluster. Those inherited from `ListenerOptions` describe the listener `main`. */
export interface ClusterOptions extends ListenerOptions {
  /**
   * The files or folders of a real cluster, as `survive` takes them. They give the release, the servers, the settings
   * and the topics, and the other options override them. Without them, the cluster has the setup `recommended`.
   */
  readonly cluster?: string | readonly string[] | undefined
  /** From 1 to 7. Default: 3. */
  readonly brokers?: number | undefined
  /** The size of the KRaft quorum, from 1 to 5. Default: 3. */
  readonly controllers?: number | undefined
  /** How many of the first brokers share a process with the controller of their number, and stop with it. Default: 0. */
  readonly combinedNodes?: number | undefined
  /** More listeners by name, such as one for clients in containers. */
  readonly listeners?: Readonly<Record<string, ListenerOptions>> | undefined
  /** Enables TLS, with your certificate and key as PEM text. `true` generates them: clients then trust `cluster.ca`. */
  readonly tls?: boolean | { readonly cert: string; readonly key: string } | undefined
  /** The password of each user, or several. Enables SASL with PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512. */
  readonly users?: Readonly<Record<string, string | readonly string[]>> | undefined
  /** The topics to create, each with its number of partitions or with more options. */
  readonly topics?: Readonly<Record<string, number | TopicOptions>> | undefined
  /** The Kafka release to behave like, such as "3.9". Default: the newest. */
  readonly kafka?: string | undefined
  /**
   * Broker settings, such as `num.partitions` or `KAFKA_NUM_PARTITIONS`, and model rules, such as `kafka.truncation`.
   */
  readonly set?: Readonly<Record<string, string | number | boolean>> | undefined
  /**
   * Broker settings as lines, such as those of an `environment` in Compose. `set` takes precedence. A whole Compose
   * file is read as the files of `cluster` are.
   */
  readonly settings?: string | undefined
  /** The port of the HTTP API. 0 picks a free port. Default: off. */
  readonly http?: number | undefined
  /**
   * The listen address of the HTTP API. Default: 127.0.0.1, whatever `host` is. With `users`, requests from other hosts
   * need Basic authentication.
   */
  readonly httpHost?: string | undefined
  /**
   * The memory limit for records, in bytes. The live state of groups and transactions has no limit. Default: 512 MiB.
   */
  readonly memory?: number | undefined
  /**
   * Called with a message when settings have no effect, an `at` command fires, a limit is reached, or the cluster
   * closes a connection.
   */
  readonly log?: ((line: string) => void) | undefined
}
