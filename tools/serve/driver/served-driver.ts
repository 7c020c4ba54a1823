import type { BrokerId, PartitionName } from "../../../src/model/broker/ids.ts"
import type { ReplicaPair } from "../../../src/model/broker/replica/state.ts"
import type { ConsumerCodec } from "../../../src/model/groups/coordinator/operation.ts"
import type { PendingCommit } from "../../../src/model/groups/coordinator/records.ts"
import type { ControllerDecision, ControllerError } from "../../../src/model/kraft/controller/decision.ts"
import { diffMetadata } from "../../../src/model/kraft/metadata-delta.ts"
import type { MetadataImage } from "../../../src/model/kraft/state.ts"
import { linkName, type ProcessName } from "../../../src/model/network/state.ts"
import { offsetsLog, type TxnMarker } from "../../../src/model/transactions/entries.ts"
import { cached } from "../../../src/support/collections.ts"
import {
  type ClusterSizes,
  createServedModel,
  emptyHistory,
  type ServedModel,
  type ServedRules,
} from "../model/cluster.ts"
import type { ServedOffsetCommit } from "../model/group-shard.ts"
import { cleanLogs } from "../model/log-cleaner.ts"
import { ControlPlaneDriver } from "./control.ts"
import { GroupRequestDriver } from "./group-calls.ts"
import { LogCleanup } from "./log-cleanup.ts"
import { ReplicationDriver } from "./replication.ts"
import { runRounds, type SettleOutcome } from "./rounds.ts"
import { type ServedEvents, tryStep } from "./steps.ts"
import { TransactionRequestDriver } from "./transaction-calls.ts"
import { ServedClusterView } from "./view.ts"
import { ProduceDriver, type ProduceMessage, type ServedProduceError } from "./writes.ts"

/** What a served cluster needs from its server. */
export interface ServedDriverHost {
  readonly codec: ConsumerCodec
  /** Whether the controller fences a silent broker at once. Otherwise `ExpireLostSession` waits for a timer. */
  readonly fencesAtOnce: boolean
  /** Gives a marker the number of a batch. */
  numberOf(marker: TxnMarker): number
  /** A partition may have changed. Null stands for brokers and metadata. */
  changed(partition: PartitionName | null): void
  /** The cluster cannot come to rest, because it repeats the same steps. */
  retrying(): void
}

/** What only the driver calls on its parts. */
type Scheduling = "advance" | "collect" | "followLeaders"

/** Only properties read the history, and it would grow forever. It is cleared after this many calls of `settle`. */
const historyResetInterval = 1000

/** Raises the bound on the rounds of one `settle`, because each partition can need ISR changes of its own. */
const roundsPerPartition = 4

/** A test suite starts many equal clusters. Only the first needs to elect a controller and register its brokers. */
const bootedStates = new WeakMap<ServedRules, Map<string, string>>()

/**
 * Drives a served cluster. A server hands it requests, faults and timeouts, and then calls `settle`, which follows one
 * fair schedule. Unlike `ClusterDriver`, it changes one private state in place, and tries only the steps that an event
 * can have made possible. So a request costs about the same in a large cluster.
 */
export class ServedDriver extends ServedClusterView {
  readonly rules: ServedRules
  readonly logs: LogCleanup
  readonly #cluster: ServedModel
  readonly #host: ServedDriverHost
  readonly #control: ControlPlaneDriver
  readonly #replication: ReplicationDriver
  readonly #writes: ProduceDriver
  readonly #transactions: TransactionRequestDriver
  readonly #groups: GroupRequestDriver
  /** Partitions with possible steps, and whether more than an append has happened to them. */
  readonly #unsettled = new Map<PartitionName, boolean>()
  readonly #leaderless = new Set<PartitionName>()
  #isControlUnsettled = true
  #settledMetadata: MetadataImage
  #settleCount = 0

  /** A test can pass its own `start`, to see the state. */
  constructor(rules: ServedRules, sizes: ClusterSizes, host: ServedDriverHost, start = createServedModel) {
    const booted = cached(bootedStates, rules, () => new Map<string, string>())
    const kind = `${sizes.brokers} ${sizes.controllers} ${sizes.combinedNodes} ${host.fencesAtOnce}`
    const hooks: Parameters<typeof start>[2] = {
      checkOffsets: (broker, committed) => this.#groups.check(broker, committed as PendingCommit<ServedOffsetCommit>),
      // Called when a transactional write or a marker is appended. Returns the number of its batch in the server's
      // store, or 0 for a record of a coordinator, which has no bytes.
      appending: (partition, first) => {
        this.#appended(partition)
        if (first.kind === "record") return first.value
        return first.kind === "marker" && partition !== offsetsLog ? host.numberOf(first) : 0
      },
    }
    const cluster = start(rules, sizes, hooks, booted.get(kind))
    super(cluster)
    this.rules = rules
    this.logs = new LogCleanup(cluster, (partition) => this.#markUnsettled(partition))
    this.#cluster = cluster
    this.#host = host
    this.#replication = new ReplicationDriver(cluster)
    this.#writes = new ProduceDriver(cluster)
    this.#transactions = new TransactionRequestDriver(cluster)
    this.#groups = new GroupRequestDriver(cluster, {
      rules: rules.group,
      codec: host.codec,
      metadataAt: (broker) => this.metadataAt(broker),
      appended: () => this.#appended(offsetsLog),
    })
    this.#control = new ControlPlaneDriver(cluster, host.fencesAtOnce, () => {
      this.#replication.followBrokers()
      this.#transactions.followLeaders()
      this.#groups.followLeaders()
      host.changed(null)
    })
    this.#settledMetadata = this.metadata
    this.settle()
    cached(booted, kind, () => JSON.stringify(cluster.state))
  }

  get transactions(): Omit<TransactionRequestDriver, Scheduling> {
    return this.#transactions
  }

  get groups(): Omit<GroupRequestDriver, Scheduling> {
    return this.#groups
  }

  /** The members of an ISR that are behind their leader, and cannot catch up now. */
  get lagging(): readonly ReplicaPair[] {
    return [...this.#replication.lagging.values()].flat()
  }

  get leaderless(): ReadonlySet<PartitionName> {
    return this.#leaderless
  }

  /** Takes the step of a fault or a timer, if it is possible. */
  tryEvent<Name extends keyof ServedEvents>(name: Name, choice: ServedEvents[Name]): boolean {
    if (!this.#control.take(name, choice as never)) return false
    this.#control.noteFault()
    this.#markUnsettled("partition" in choice ? choice.partition : undefined)
    return true
  }

  /** Cuts or repairs the link between two processes, in both directions. */
  setLink(one: ProcessName, other: ProcessName, isUp: boolean): void {
    for (const link of [linkName(one, other), linkName(other, one)]) this.#cluster.state.links[link] = isUp
    this.#control.noteFault()
    this.#markUnsettled()
  }

  /** Holds or releases the fetches in which a broker has a role. */
  setHeld(role: "follower" | "leader", broker: BrokerId, isHeld: boolean): void {
    const held = this.#replication.held[role]
    if (isHeld) held.add(broker)
    else {
      held.delete(broker)
      this.#markUnsettled()
    }
  }

  /** A broker writes its high watermarks to disk. */
  checkpoint(broker: BrokerId): void {
    tryStep(this.#cluster, "CheckpointHighWatermarks", { broker })
  }

  /**
   * The controller carries out what it has decided about an administrator's request. That needs a majority of the
   * quorum.
   */
  administer(decision: ControllerDecision): ControllerError | "REQUEST_TIMED_OUT" | null {
    if (!this.kraft.isActive(this.#cluster.state)) return "REQUEST_TIMED_OUT"
    if (typeof decision === "string") return decision
    if (decision === this.metadata) return null
    this.#cluster.admit(decision)
    this.#isControlUnsettled = true
    return this.#control.commit(decision) ? null : "REQUEST_TIMED_OUT"
  }

  /** A batch outside transactions arrives. The result is its first offset, or an error. */
  produce(broker: BrokerId, request: ProduceMessage): Promise<number | ServedProduceError> {
    this.#appended(request.partition)
    return this.#writes.submit(broker, request)
  }

  /**
   * Runs the protocol until it is at rest, and responds to the requests that have ended. With `only`, no other
   * partition is replicated.
   */
  settle(only?: PartitionName): void {
    const { state, fetches } = this.#cluster
    const round = (): boolean => {
      if (this.#isControlUnsettled) this.#settleControl()
      for (const [partition, isDisturbed] of this.#unsettled)
        if (only === undefined || only === partition) this.#replicate(partition, isDisturbed)
      this.#groups.advance()
      this.#isControlUnsettled = this.#control.hasRequests
      return (
        this.#transactions.advance() || this.#isControlUnsettled || (only === undefined && this.#unsettled.size > 0)
      )
    }
    this.#report(
      runRounds(round, () => [state, ...fetches.values()], roundsPerPartition * this.kraft.kafka.partitions.length),
    )
    this.#transactions.collect()
    this.#writes.collect()
    this.#settleCount += 1
    if (this.#settleCount % historyResetInterval === 0) state.history = emptyHistory()
  }

  #report(outcome: SettleOutcome): void {
    if (outcome === "retrying") this.#host.retrying()
  }

  #appended(partition: PartitionName): void {
    if (!this.#unsettled.has(partition)) this.#unsettled.set(partition, false)
  }

  /** Steps may have become possible for a partition, or for all. */
  #markUnsettled(partition?: PartitionName): void {
    this.#isControlUnsettled = true
    for (const one of partition === undefined ? this.kraft.kafka.partitions : [partition])
      this.#unsettled.set(one, true)
  }

  #replicate(partition: PartitionName, isDisturbed: boolean): void {
    this.#unsettled.delete(partition)
    this.#report(this.#replication.settle(partition, isDisturbed))
    if (partition === offsetsLog) this.#groups.advance()
    cleanLogs(this.#cluster, partition)
    this.#host.changed(partition)
    if (!isDisturbed) return
    const registration = this.metadata.partitions[partition]
    if (registration === undefined) this.#cluster.release(partition)
    if (registration?.leader === null) this.#leaderless.add(partition)
    else this.#leaderless.delete(partition)
  }

  /** Settles the control plane, and marks the partitions that its changes may affect. */
  #settleControl(): void {
    // A rejected ISR change leaves the metadata as it is, but it also unblocks the leader.
    for (const { partition } of Object.values(this.#cluster.state.controllerChannels).flat())
      this.#markUnsettled(partition)
    this.#report(this.#control.settle())
    const before = this.#settledMetadata
    const after = this.metadata
    this.#settledMetadata = after
    // A change of a broker's registration can affect any partition.
    if (before.brokers !== after.brokers) this.#markUnsettled()
    else for (const one of diffMetadata(before, after).partitions) this.#markUnsettled(one)
  }
}
