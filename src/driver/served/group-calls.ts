import type { BrokerId, PartitionName } from "../../model/broker/ids.ts"
import type { CoordinatorRules } from "../../model/groups/coordinator/behaviour.ts"
import type { Ticket } from "../../model/groups/coordinator/group.ts"
import type { ConsumerCodec, GroupContext } from "../../model/groups/coordinator/operation.ts"
import type { GroupEntry, PendingCommit } from "../../model/groups/coordinator/records.ts"
import type { GroupInput, GroupResponse } from "../../model/groups/coordinator/requests.ts"
import type { Metadata } from "../../model/kraft/state.ts"
import type { OpenCluster } from "../../model/served/cluster.ts"
import { type Commit, GroupShard, type ShardContext } from "../../model/served/group-shard.ts"
import { changedKeys } from "../../model/tables.ts"
import { offsetsLog } from "../../model/transactions/entries.ts"
import type { TransactionError } from "../../model/transactions/requests.ts"
import { cached } from "../../support/collections.ts"
import { Tickets } from "./tickets.ts"

interface Host {
  readonly rules: CoordinatorRules
  readonly codec: ConsumerCodec
  metadataAt(broker: BrokerId): Metadata
  appended(): void
}

/** What a broker knows while it leads the offsets log in one epoch. */
export interface CoordinatorView {
  readonly leaderEpoch: number
  readonly groups: ReadonlyMap<string, GroupEntry<Commit>>
}

const partitionLists = new WeakMap<Metadata, readonly PartitionName[]>()

/** Runs a group coordinator on each broker that leads the offsets log, and hands requests to it. */
export class GroupCalls {
  readonly #shards = new Map<BrokerId, GroupShard>()
  readonly #open: OpenCluster
  readonly #host: Host
  readonly #tickets = new Tickets<Ticket, GroupResponse<Commit>>()
  /** The topics that each coordinator has seen last. */
  readonly #topics = new WeakMap<GroupShard, Metadata["topics"]>()
  #count = 0

  constructor(open: OpenCluster, host: Host) {
    this.#open = open
    this.#host = host
  }

  /** Undefined unless the broker is a group coordinator. */
  at(broker: BrokerId): CoordinatorView | undefined {
    return this.#shards.get(broker)
  }

  /** A request arrives at a broker. The response comes while the cluster settles. */
  submit(
    broker: BrokerId,
    groupId: string,
    input: GroupInput<Commit>,
    more: Partial<GroupContext>,
  ): Promise<GroupResponse<Commit>> {
    const shard = this.#shards.get(broker)
    if (shard === undefined) return Promise.resolve({ error: "NOT_COORDINATOR" })
    this.#count += 1
    const ticket = `${this.#count}`
    const response = this.#tickets.wait(ticket, broker)
    shard.execute(groupId, input, { ...more, ticket })
    return response
  }

  /** Hands over what a timer has caused. Nobody waits for a response. */
  timeOut(broker: BrokerId, groupId: string, input: GroupInput<Commit>): void {
    this.#shards.get(broker)?.execute(groupId, input)
  }

  /** The group's verdict on the offsets that a transaction is about to write. */
  check(broker: BrokerId, pending: PendingCommit<Commit>): TransactionError | null {
    return this.#shards.get(broker)?.check(pending) ?? null
  }

  /** Acts on what has been committed. */
  advance(): void {
    for (const shard of this.#shards.values()) shard.advance()
  }

  /** Coordinators resign, load, and learn of deleted topics. */
  followLeaders(): void {
    for (const broker of this.#open.kraft.kafka.brokers) this.#follow(broker)
    for (const [broker, shard] of this.#shards) this.#followTopics(broker, shard)
  }

  #followTopics(broker: BrokerId, shard: GroupShard): void {
    const before = this.#topics.get(shard)
    const { topics } = this.#host.metadataAt(broker)
    this.#topics.set(shard, topics)
    const isDeleted = (topic: string): boolean =>
      !(topic in topics) || (before?.[topic] ?? topics[topic])?.topicId !== topics[topic]?.topicId
    const deleted = (before === undefined ? shard.storedTopics() : changedKeys(before, topics)).filter(isDeleted)
    shard.deleteTopics({ kind: "TopicsDeleted", topics: deleted, ids: deleted.map((one) => before?.[one]?.topicId) })
  }

  #follow(broker: BrokerId): void {
    const log = this.#open.transactions.logs.leader(this.#open.state, broker, offsetsLog)
    if (log?.leaderEpoch === this.#shards.get(broker)?.leaderEpoch) return
    this.#shards.delete(broker)
    this.#tickets.answerAllAt(broker, { error: "NOT_COORDINATOR" })
    if (log === null) return
    const { metadataAt, ...host } = this.#host
    const context: ShardContext = {
      ...host,
      partitions: () => cached(partitionLists, metadataAt(broker), () => Object.keys(metadataAt(broker).partitions)),
      send: (answer) => this.#tickets.answer(answer.to, answer),
    }
    this.#shards.set(broker, new GroupShard(this.#open, broker, log, context))
  }
}
