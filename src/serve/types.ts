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
  readonly coordinators: Readonly<Record<"groups" | "transactions", number | null>>
  readonly partitions: Readonly<Record<string, PartitionStatus>>
  readonly groups: Readonly<Record<string, GroupStatus>>
}

/** One end of a link: a broker by its id, the controller, or all clients. */
export type LinkEnd = number | "controller" | "clients"

/** Each returns when the cluster has come to rest, and throws if the fault is not possible now. */
export interface Faults {
  /** Kills the process of a broker. Its disk stays. */
  crash(broker: number): void
  /** Stops a broker in an orderly way, after it has handed its partitions over. */
  shutDown(broker: number): void
  /** Starts a broker again. One that still runs is shut down first. */
  restart(broker: number): void
  /** Starts a broker again with an empty disk. One that still runs crashes first. */
  loseDisk(broker: number): void
  /** Makes another member of the ISR the first replica and the leader. */
  moveLeader(topic: string, partition: number, to?: number): void
  moveCoordinator(of: "groups" | "transactions", to?: number): void
  /** Gives a partition without a leader to a replica outside the ISR. */
  electUnclean(topic: string, partition: number): void
  /** A broker copies nothing more from any leader. */
  holdBack(broker: number): void
  release(broker: number): void
  /** Cuts a link in both directions. */
  cut(broker: number, from: LinkEnd): void
  /** Heals all links, and releases all followers. */
  heal(): void
  /** The controller fences a broker. One that runs returns with its next heartbeat. */
  expireBroker(broker: number): void
  /** Ends the session of a member, by its member id or client id. Default: of all members. */
  expireMember(group: string, member?: string): void
  /** The coordinator aborts an open transaction, as after its time-out. */
  expireTransaction(transactionalId: string): void
}

/** How far a request has come. `appended`: the broker has handled it, and no follower has copied it. `done`: its answer is ready. */
export type Moment = "received" | "appended" | "done"

/** The request at which a fault comes. */
export interface Trigger {
  /** Kafka's name of the request, such as `Produce`. */
  readonly api: string
  /** 2 is the second such request from now on. Default: 1. */
  readonly count?: number
  /** Default: `done`. */
  readonly moment?: Moment
}

/** A request at one of its moments. */
export interface CaughtRequest {
  readonly api: string
  readonly broker: number
  readonly clientId: string
  /** Closes its connection. At `received` that loses the request, and later its answer. */
  lose(): void
  /** Delays it at `received`, and later its answer. A delayed request is handled even if its client has given up. */
  delay(ms: number): void
}

export interface TopicOptions {
  readonly partitions?: number | undefined
  readonly replicationFactor?: number | undefined
  /** Kafka's settings of a topic, such as `min.insync.replicas`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>> | undefined
}

export interface ClusterOptions {
  /** From 1 to 7. Default: 3. */
  readonly brokers?: number | undefined
  /** The port of broker 1. The others follow it. Default: 0, which takes free ports. */
  readonly port?: number | undefined
  /** The address to listen on. Default: 127.0.0.1. */
  readonly host?: string | undefined
  /** The host that clients connect to. Default: `host`. */
  readonly advertise?: string | undefined
  /** The topics at the start, each with its number of partitions or with more options. */
  readonly topics?: Readonly<Record<string, number | TopicOptions>> | undefined
  /** The release whose rules apply, such as "3.9". Default: the newest. */
  readonly kafka?: string | undefined
  /** Settings of the brokers, such as `num.partitions`, and rules of the model, such as `kafka.truncation`. */
  readonly set?: Readonly<Record<string, string | number | boolean>> | undefined
  /** The port of the HTTP interface. 0 takes a free one. Default: there is none. */
  readonly http?: number | undefined
  /** The bytes that records may take. Default: 512 MiB. */
  readonly memory?: number | undefined
  /** Hears of faults that fire, of limits, and of connections that the cluster closes. */
  readonly log?: ((line: string) => void) | undefined
}
