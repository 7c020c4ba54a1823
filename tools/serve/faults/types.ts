/* What users see of faults and triggers. */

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
  /** Kills a controller, by default the active one. Without a majority there are no elections and no topic changes. */
  crashController(controller?: number): void
  /** Creates a network partition between a controller, by default the active one, and the other controllers. */
  isolateController(controller?: number): void
  /** Restarts a controller. A running controller crashes first. */
  restartController(controller: number): void
  /**
   * Moves leadership to another ISR member, which also becomes the preferred replica: 1,2,3 becomes 3,1,2 if `to` is 3.
   */
  moveLeader(topic: string, partition: number, to?: number): void
  /** Moves the group or transaction coordinator to another broker. */
  moveCoordinator(of: "groups" | "transactions", to?: number): void
  /** Elects a replica outside the ISR for a leaderless partition. */
  electUnclean(topic: string, partition: number): void
  /** Pauses replication to a broker. */
  holdBack(broker: number): void
  /** Pauses replication from a broker, so that only it has the new records of the partitions that it leads. */
  holdLeader(broker: number): void
  /** Resumes replication after `holdBack` and `holdLeader`. */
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
  /**
   * Each running replica of a topic rolls its active segment, and applies its `cleanup.policy`: one pass of the log
   * cleaner, retention, or both. A tombstone stays for `delete.retention.ms` after its first pass. If that is 0, a
   * second call removes it.
   */
  compact(topic: string): void
}

/** Ends one fault, and leaves all others in place. It does nothing if the fault has already ended. */
export type Undo = () => void

/** A timeout that is running in the group or transaction coordinator. */
export interface RunningTimeout {
  /** Such as `session`, `join`, `sync` or `transaction`. */
  readonly kind: string
  /** Stays the same while the timeout runs. */
  readonly key: string
  /** The group id or the transactional id. */
  readonly id: string
  /** Its full length, in milliseconds. */
  readonly ms?: number
  /** The group members that it waits for. */
  readonly memberIds?: readonly string[] | undefined
}

/**
 * A point in the handling of a request. `received`: not handled yet. `appended`: handled, but not replicated.
 * `done`: the response is ready.
 */
export type Moment = "received" | "appended" | "done"

export const moments: readonly Moment[] = ["received", "appended", "done"]

/** The request at which to inject a fault. */
export interface Trigger {
  /** The Kafka API name, such as `Produce`. */
  readonly api: string
  /** 2 is the second such request from now on. Default: 1. */
  readonly count?: number
  /** Default: `done`, or `received` with `error`. */
  readonly moment?: Moment | undefined
  /** The error to respond with, by its name or code. Requests whose response has no place for it are not counted. */
  readonly error?: string | number | undefined
}

/** A request, a response or a part of one. Its fields have the names of Kafka's protocol, in camel case. */
export type MessageFields = Readonly<Record<string, unknown>>

/** The request that matched a trigger. */
export interface CaughtRequest {
  readonly api: string
  readonly broker: number
  readonly clientId: string
  /** The name of the listener that received it. */
  readonly listener: string
  readonly body: MessageFields
  /** Only at `done`, and not with `acks=0`. Fields with a default value may be missing. */
  readonly response: MessageFields | undefined
  /** The name of a topic in `body`, where newer API versions have only its id. */
  topicName(topic: MessageFields): string
  /** Whether the client is still connected. */
  isOpen(): boolean
  /**
   * Responds with an error, such as `NOT_LEADER_OR_FOLLOWER` or 6. After `received`, the request still takes effect.
   */
  fail(error: string | number): void
  /** Closes the connection. This loses the request at `received`, and the response at later moments. */
  lose(): void
  /**
   * Delays the request at `received`, and the response at later moments. A delayed request is handled even if its
   * client has given up.
   */
  delay(ms: number): void
  /** Like `delay`, until a promise resolves. */
  hold(until: Promise<unknown>): void
}

/** Sees each moment of each request. */
export type RequestWatcher = (request: CaughtRequest, moment: Moment) => void
