import type { BrokerId, PartitionName } from "../../../src/model/broker/ids.ts"
import type { CoordinatorRules } from "../../../src/model/groups/coordinator/behaviour.ts"
import type { ConnectionId } from "../../../src/model/groups/coordinator/group.ts"
import type { ConsumerCodec, GroupContext } from "../../../src/model/groups/coordinator/operation.ts"
import type { GroupEntry, PendingCommit } from "../../../src/model/groups/coordinator/records.ts"
import type { GroupInput, GroupResponse } from "../../../src/model/groups/coordinator/requests.ts"
import type { MetadataImage } from "../../../src/model/kraft/state.ts"
import { findChangedKeys } from "../../../src/model/tables.ts"
import { offsetsLog } from "../../../src/model/transactions/entries.ts"
import type { TransactionError } from "../../../src/model/transactions/requests.ts"
import { cached } from "../../../src/support/collections.ts"
import type { ServedModel } from "../model/cluster.ts"
import { GroupShard, type GroupShardContext, type ServedOffsetCommit } from "../model/group-shard.ts"
import { PendingRequests } from "./pending-requests.ts"

interface Host {
  readonly rules: CoordinatorRules
  readonly codec: ConsumerCodec
  metadataAt(broker: BrokerId): MetadataImage
  appended(): void
}

/** What a broker knows while it leads the offsets log in one epoch. */
export interface GroupCoordinatorView {
  readonly leaderEpoch: number
  readonly groups: ReadonlyMap<string, GroupEntry<ServedOffsetCommit>>
}

const partitionLists = new WeakMap<MetadataImage, readonly PartitionName[]>()

/** Runs a group coordinator on each broker that leads the offsets log, and hands requests to it. */
export class GroupRequestDriver {
  readonly #shards = new Map<BrokerId, GroupShard>()
  readonly #cluster: ServedModel
  readonly #host: Host
  readonly #pending = new PendingRequests<ConnectionId, GroupResponse<ServedOffsetCommit>>()
  /** The topics that each coordinator has seen last. */
  readonly #topics = new WeakMap<GroupShard, MetadataImage["topics"]>()
  #count = 0

  constructor(cluster: ServedModel, host: Host) {
    this.#cluster = cluster
    this.#host = host
  }

  /** Undefined unless the broker is a group coordinator. */
  at(broker: BrokerId): GroupCoordinatorView | undefined {
    return this.#shards.get(broker)
  }

  /** A request arrives at a broker. The response comes while the cluster settles. */
  submit(
    broker: BrokerId,
    groupId: string,
    input: GroupInput<ServedOffsetCommit>,
    more: Partial<GroupContext>,
  ): Promise<GroupResponse<ServedOffsetCommit>> {
    const shard = this.#shards.get(broker)
    if (shard === undefined) return Promise.resolve({ error: "NOT_COORDINATOR" })
    this.#count += 1
    const connectionId = `${this.#count}`
    const response = this.#pending.wait(connectionId, broker)
    shard.execute(groupId, input, { ...more, connectionId })
    return response
  }

  /** Hands over what a timer has caused. Nobody waits for a response. */
  timeOut(broker: BrokerId, groupId: string, input: GroupInput<ServedOffsetCommit>): void {
    this.#shards.get(broker)?.execute(groupId, input)
  }

  /** The group's verdict on the offsets that a transaction is about to write. */
  check(broker: BrokerId, pending: PendingCommit<ServedOffsetCommit>): TransactionError | null {
    return this.#shards.get(broker)?.check(pending) ?? null
  }

  /** Acts on what has been committed. */
  advance(): void {
    for (const shard of this.#shards.values()) shard.advance()
  }

  /** Coordinators resign, load, and learn of deleted topics. */
  followLeaders(): void {
    for (const broker of this.#cluster.kraft.kafka.brokers) this.#follow(broker)
    for (const [broker, shard] of this.#shards) this.#followTopics(broker, shard)
  }

  #followTopics(broker: BrokerId, shard: GroupShard): void {
    const before = this.#topics.get(shard)
    const { topics } = this.#host.metadataAt(broker)
    this.#topics.set(shard, topics)
    // A topic that was created again under the same name has another id, and counts as deleted.
    const isDeleted = (topic: string): boolean =>
      !(topic in topics) || (before?.[topic] ?? topics[topic])?.topicId !== topics[topic]?.topicId
    // A new coordinator has seen no metadata yet, so it checks all topics for which it has offsets.
    const deleted = (before === undefined ? shard.storedTopics() : findChangedKeys(before, topics)).filter(isDeleted)
    shard.deleteTopics({ kind: "TopicsDeleted", topics: deleted, ids: deleted.map((one) => before?.[one]?.topicId) })
  }

  #follow(broker: BrokerId): void {
    const log = this.#cluster.transactions.logs.leader(this.#cluster.state, broker, offsetsLog)
    if (log?.leaderEpoch === this.#shards.get(broker)?.leaderEpoch) return
    this.#shards.delete(broker)
    this.#pending.respondToAllAt(broker, { error: "NOT_COORDINATOR" })
    if (log === null) return
    const { metadataAt, ...host } = this.#host
    const context: GroupShardContext = {
      ...host,
      partitions: () => cached(partitionLists, metadataAt(broker), () => Object.keys(metadataAt(broker).partitions)),
      send: (reply) => this.#pending.respond(reply.to, reply),
    }
    this.#shards.set(broker, new GroupShard(this.#cluster, broker, log, context))
  }
}
