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

export interface RecordOptions {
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
}

/** The other side of a network partition: a broker id, the controller, or all clients. */
export type LinkEnd = number | "controller" | "clients"

/** Fault injection. Each method returns when the cluster has settled, and throws if the fault is not possible now. */
export interface Faults {
  /** Kills a broker's process. Its data is kept. */
  crash(broker: number): void
  /** Stops a broker with a controlled shutdown, which first moves leadership to other brokers. */
  shutDown(broker: number): void
  /** Restarts a broker. A running broker is shut down first. */
  restart(broker: number): void
  /** Restarts a broker with an empty disk. A running broker crashes first. */
  loseDisk(broker: number): void
  /** Moves leadership to another ISR member, which also becomes the preferred replica: 1,2,3 becomes 3,1,2 if `to` is 3. */
  moveLeader(topic: string, partition: number, to?: number): void
  /** Moves the group or transaction coordinator to another broker. */
  moveCoordinator(of: "groups" | "transactions", to?: number): void
  /** Elects a replica outside the ISR for a leaderless partition. */
  electUnclean(topic: string, partition: number): void
  /** Pauses replication to a broker. */
  holdBack(broker: number): void
  /** Resumes replication after `holdBack`. */
  release(broker: number): void
  /** Creates a network partition between `broker` and `from`, in both directions. */
  cut(broker: number, from: LinkEnd): void
  /** Ends all network partitions, and resumes all replication. */
  heal(): void
  /** The controller fences a broker. A running broker is unfenced at its next heartbeat. */
  expireBroker(broker: number): void
  /** Expires the session of a group member, given by member id or client id. Default: all members. */
  expireMember(group: string, member?: string): void
  /** The coordinator aborts an open transaction, as after its timeout. */
  expireTransaction(transactionalId: string): void
}

/**
 * A point in the handling of a request. `received`: not handled yet. `appended`: handled, but not replicated.
 * `done`: the response is ready.
 */
export type Moment = "received" | "appended" | "done"

/** The request at which to inject a fault. */
export interface Trigger {
  /** The Kafka API name, such as `Produce`. */
  readonly api: string
  /** 2 is the second such request from now on. Default: 1. */
  readonly count?: number
  /** Default: `done`. */
  readonly moment?: Moment
}

/** The request that matched a trigger. */
export interface CaughtRequest {
  readonly api: string
  readonly broker: number
  readonly clientId: string
  /** Closes the connection. This loses the request at `received`, and the response at later moments. */
  lose(): void
  /** Delays the request at `received`, and the response at later moments. A delayed request is handled even if its client has given up. */
  delay(ms: number): void
}

export interface TopicOptions {
  readonly partitions?: number | undefined
  readonly replicationFactor?: number | undefined
  /** Topic settings, such as `min.insync.replicas`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>> | undefined
}

export interface ClusterOptions {
  /** From 1 to 7. Default: 3. */
  readonly brokers?: number | undefined
  /** The port of broker 1. The other brokers use the next ports. Default: 0, which picks free ports. */
  readonly port?: number | undefined
  /** The address to listen on. Default: 127.0.0.1. */
  readonly host?: string | undefined
  /** The host that clients connect to. Default: `host`. */
  readonly advertise?: string | undefined
  /** The topics to create, each with its number of partitions or with more options. */
  readonly topics?: Readonly<Record<string, number | TopicOptions>> | undefined
  /** The Kafka release to behave like, such as "3.9". Default: the newest. */
  readonly kafka?: string | undefined
  /** Broker settings, such as `num.partitions`, and model rules, such as `kafka.truncation`. */
  readonly set?: Readonly<Record<string, string | number | boolean>> | undefined
  /** The port of the HTTP API. 0 picks a free port. Default: off. */
  readonly http?: number | undefined
  /** The memory limit for records, in bytes. Groups and transactions share a second limit of this size. Default: 512 MiB. */
  readonly memory?: number | undefined
  /** Called with a message when an `at` command fires, a limit is reached, or the cluster closes a connection. */
  readonly log?: ((line: string) => void) | undefined
}
