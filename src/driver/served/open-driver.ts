import type { ReplicaPair } from "../../model/broker/actions/participants.ts"
import type { BrokerId, PartitionName } from "../../model/broker/ids.ts"
import type { ConsumerCodec } from "../../model/groups/coordinator/operation.ts"
import type { PendingCommit } from "../../model/groups/coordinator/records.ts"
import type { Decision, Refusal } from "../../model/kraft/controller/decision.ts"
import { metadataDelta } from "../../model/kraft/metadata-delta.ts"
import type { Metadata } from "../../model/kraft/state.ts"
import { linkName, type ProcessName } from "../../model/network/state.ts"
import { emptyHistory, type OpenCluster, type OpenRules, openCluster, type Sizes } from "../../model/served/cluster.ts"
import type { Commit } from "../../model/served/group-shard.ts"
import { cleanLogs } from "../../model/served/log-cleaner.ts"
import { type Marker, offsetsLog } from "../../model/transactions/entries.ts"
import { cached } from "../../support/collections.ts"
import { Control } from "./control.ts"
import { GroupCalls } from "./group-calls.ts"
import { LogCleanup } from "./log-cleanup.ts"
import { Replication } from "./replication.ts"
import { type Outcome, runRounds } from "./rounds.ts"
import { attempt, type Events } from "./steps.ts"
import { TransactionCalls } from "./transaction-calls.ts"
import { ClusterView } from "./view.ts"
import { type Write, type WriteError, Writes } from "./writes.ts"

/** What a served cluster needs from its server. */
export interface Surroundings {
  readonly codec: ConsumerCodec
  /** Whether the controller fences a silent broker at once. Otherwise `ExpireLostSession` waits for a timer. */
  readonly fencesAtOnce: boolean
  /** Gives a marker the number of a batch. */
  numberOf(marker: Marker): number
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
const bootedStates = new WeakMap<OpenRules, Map<string, string>>()

/**
 * Drives a served cluster. A server hands it requests, faults and timeouts, and then calls `settle`, which follows one fair schedule.
 * Unlike `Driver`, it changes one private state in place, and tries only the steps that an event can have made possible. So a request
 * costs about the same in a large cluster.
 */
export class OpenDriver extends ClusterView {
  readonly rules: OpenRules
  readonly logs: LogCleanup
  readonly #open: OpenCluster
  readonly #outside: Surroundings
  readonly #control: Control
  readonly #replication: Replication
  readonly #writes: Writes
  readonly #transactions: TransactionCalls
  readonly #groups: GroupCalls
  /** Partitions with possible steps, and whether more than an append has happened to them. */
  readonly #unsettled = new Map<PartitionName, boolean>()
  readonly #leaderless = new Set<PartitionName>()
  #isControlUnsettled = true
  #settledMetadata: Metadata
  #settlings = 0

  /** A test can pass its own `start`, to see the state. */
  constructor(rules: OpenRules, sizes: Sizes, outside: Surroundings, start = openCluster) {
    const booted = cached(bootedStates, rules, () => new Map<string, string>())
    const kind = `${sizes.brokers} ${sizes.controllers} ${outside.fencesAtOnce}`
    const hooks: Parameters<typeof start>[2] = {
      checkOffsets: (broker, committed) => this.#groups.check(broker, committed as PendingCommit<Commit>),
      appending: (partition, first) => {
        this.#appended(partition)
        if (first.kind === "record") return first.value
        return first.kind === "marker" && partition !== offsetsLog ? outside.numberOf(first) : 0
      },
    }
    const open = start(rules, sizes, hooks, booted.get(kind))
    super(open)
    this.rules = rules
    this.logs = new LogCleanup(open, (partition) => this.#disturb(partition))
    this.#open = open
    this.#outside = outside
    this.#replication = new Replication(open)
    this.#writes = new Writes(open)
    this.#transactions = new TransactionCalls(open)
    this.#groups = new GroupCalls(open, {
      rules: rules.group,
      codec: outside.codec,
      metadataAt: (broker) => this.metadataAt(broker),
      appended: () => this.#appended(offsetsLog),
    })
    this.#control = new Control(open, outside.fencesAtOnce, () => {
      this.#replication.followBrokers()
      this.#transactions.followLeaders()
      this.#groups.followLeaders()
      outside.changed(null)
    })
    this.#settledMetadata = this.metadata
    this.settle()
    cached(booted, kind, () => JSON.stringify(open.state))
  }

  get transactions(): Omit<TransactionCalls, Scheduling> {
    return this.#transactions
  }

  get groups(): Omit<GroupCalls, Scheduling> {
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
  happen<Name extends keyof Events>(name: Name, choice: Events[Name]): boolean {
    if (!this.#control.take(name, choice as never)) return false
    this.#control.noteFault()
    this.#disturb("partition" in choice ? choice.partition : undefined)
    return true
  }

  /** Cuts or repairs the link between two processes, in both directions. */
  setLink(one: ProcessName, other: ProcessName, isUp: boolean): void {
    for (const link of [linkName(one, other), linkName(other, one)]) this.#open.state.links[link] = isUp
    this.#control.noteFault()
    this.#disturb()
  }

  /** Holds or releases the fetches in which a broker has a role. */
  setHeld(role: "follower" | "leader", broker: BrokerId, isHeld: boolean): void {
    const held = this.#replication.held[role]
    if (isHeld) held.add(broker)
    else {
      held.delete(broker)
      this.#disturb()
    }
  }

  /** A broker writes its high watermarks to disk. */
  checkpoint(broker: BrokerId): void {
    attempt(this.#open, "CheckpointHighWatermarks", { broker })
  }

  /** The controller carries out what it has decided about an administrator's request. That needs a majority of the quorum. */
  administer(decision: Decision): Refusal | "REQUEST_TIMED_OUT" | null {
    if (!this.kraft.isActive(this.#open.state)) return "REQUEST_TIMED_OUT"
    if (typeof decision === "string") return decision
    if (decision === this.metadata) return null
    this.#open.admit(decision)
    this.#isControlUnsettled = true
    return this.#control.commit(decision) ? null : "REQUEST_TIMED_OUT"
  }

  /** A batch outside transactions arrives. The result is its first offset, or an error. */
  produce(broker: BrokerId, request: Write): Promise<number | WriteError> {
    this.#appended(request.partition)
    return this.#writes.submit(broker, request)
  }

  /** Runs the protocol until it is at rest, and responds to the requests that have ended. With `only`, no other partition is replicated. */
  settle(only?: PartitionName): void {
    const { state, fetches } = this.#open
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
    this.#settlings += 1
    if (this.#settlings % historyResetInterval === 0) state.history = emptyHistory()
  }

  #report(outcome: Outcome): void {
    if (outcome === "retrying") this.#outside.retrying()
  }

  #appended(partition: PartitionName): void {
    if (!this.#unsettled.has(partition)) this.#unsettled.set(partition, false)
  }

  /** Steps may have become possible for a partition, or for all. */
  #disturb(partition?: PartitionName): void {
    this.#isControlUnsettled = true
    for (const one of partition === undefined ? this.kraft.kafka.partitions : [partition])
      this.#unsettled.set(one, true)
  }

  #replicate(partition: PartitionName, isDisturbed: boolean): void {
    this.#unsettled.delete(partition)
    this.#report(this.#replication.settle(partition, isDisturbed))
    if (partition === offsetsLog) this.#groups.advance()
    cleanLogs(this.#open, partition)
    this.#outside.changed(partition)
    if (!isDisturbed) return
    const registration = this.metadata.partitions[partition]
    if (registration === undefined) this.#open.release(partition)
    if (registration?.leader === null) this.#leaderless.add(partition)
    else this.#leaderless.delete(partition)
  }

  #settleControl(): void {
    // A rejected ISR change leaves the metadata as it is, but it also unblocks the leader.
    for (const { partition } of Object.values(this.#open.state.controllerChannels).flat()) this.#disturb(partition)
    this.#report(this.#control.settle())
    const before = this.#settledMetadata
    const after = this.metadata
    this.#settledMetadata = after
    if (before.brokers !== after.brokers) this.#disturb()
    else for (const one of metadataDelta(before, after).partitions) this.#disturb(one)
  }
}
