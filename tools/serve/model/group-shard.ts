import type { BrokerId, PartitionName, TopicName } from "../../../src/model/broker/ids.ts"
import { replicaName, topicOf } from "../../../src/model/broker/names.ts"
import { appendContent } from "../../../src/model/broker/replica/append.ts"
import type { GroupDecision } from "../../../src/model/groups/coordinator/decide.ts"
import type { GroupContext } from "../../../src/model/groups/coordinator/operation.ts"
import {
  type GroupEntry,
  type OffsetsLogContent,
  type PendingCommit,
  replayInto,
  storeGroup,
  unknownGroup,
} from "../../../src/model/groups/coordinator/records.ts"
import type {
  AddressedGroupResponse,
  GroupInput,
  TopicsDeleted,
} from "../../../src/model/groups/coordinator/requests.ts"
import {
  type CoordinatorShard,
  checkPendingCommit,
  completeOperation,
  runOperation,
} from "../../../src/model/groups/coordinator/runtime.ts"
import { offsetsLog } from "../../../src/model/transactions/entries.ts"
import type { LeaderLog } from "../../../src/model/transactions/logs.ts"
import { storedIn } from "../../../src/model/transactions/offsets/offset-store.ts"
import type { TransactionError } from "../../../src/model/transactions/requests.ts"
import type { ServedModel } from "./cluster.ts"

/** What a client commits for one partition. */
export interface ServedOffsetCommit {
  readonly offset: bigint
  readonly leaderEpoch: number
  readonly metadata: string
  /** When the coordinator received it. */
  readonly time: number
}

/** The rules, and where a coordinator's responses go. */
export interface GroupShardContext extends Pick<GroupContext, "rules" | "codec"> {
  partitions(): readonly PartitionName[]
  send(response: AddressedGroupResponse<ServedOffsetCommit>): void
  /** Is called after the coordinator has appended records, which then have to be replicated. */
  appended(): void
}

/** Connects the coordinator runtime to a broker of a served cluster, while it leads `__consumer_offsets` in one epoch. */
export class GroupShard {
  readonly groups = new Map<string, GroupEntry<ServedOffsetCommit>>()
  readonly leaderEpoch: number
  readonly #cluster: ServedModel
  readonly #log: LeaderLog
  readonly #shard: CoordinatorShard<ServedOffsetCommit>
  /** The end of the entries that memory reflects. */
  #end: number

  constructor(cluster: ServedModel, broker: BrokerId, log: LeaderLog, context: GroupShardContext) {
    const { state, kraft, transactions } = cluster
    const { rules, codec, partitions, send, appended } = context
    this.#cluster = cluster
    this.#log = log
    this.#end = state.replicas[replicaName(broker, offsetsLog)]?.logStart ?? 0
    this.leaderEpoch = log.leaderEpoch
    // What the runtime needs of its host. `waiting` holds the decisions whose records are not committed yet. `entry`
    // replays the log first, because transactions append offsets and markers to it too.
    this.#shard = {
      waiting: [],
      send,
      context: () => ({ rules, codec, partitions: partitions() }),
      entry: (groupId) => this.#replay().get(groupId) ?? unknownGroup,
      keep: (groupId, entry) => storeGroup(this.groups, groupId, entry),
      takesWrites: () => transactions.logs.takesWrites(state, broker, offsetsLog),
      isCommitted: (end) => end <= log.highWatermark,
      append: (records) => {
        if (records.length === 0) return this.#end
        const batch = records.map((record) => ({ value: 0, content: Object.freeze(record) }))
        this.#end = appendContent(kraft.kafka, state, { broker, partition: offsetsLog }, batch) + batch.length
        appended()
        return this.#end
      },
    }
    this.#replay()
  }

  /** Handles a request or a timeout. Returns null if the log refuses its records. */
  execute(
    groupId: string,
    input: GroupInput<ServedOffsetCommit>,
    more: Partial<GroupContext> = {},
  ): GroupDecision<ServedOffsetCommit> | null {
    // Under this rule choice, the coordinator returns the committed offsets even if a transaction has pending ones.
    const isUnstableRead = input.kind === "OffsetFetch" && this.#cluster.transactions.rules.pendingOffsets === "ignored"
    return runOperation(this.#shard, groupId, isUnstableRead ? { ...input, requireStable: false } : input, more)
  }

  /** Acts on what has been committed since the last call. */
  advance(): void {
    this.#replay()
    let hasCompleted = true
    while (hasCompleted) hasCompleted = completeOperation(this.#shard)
  }

  check(pending: PendingCommit<ServedOffsetCommit>): TransactionError | null {
    return checkPendingCommit(this.#shard, pending)
  }

  /** The broker has read the deletion of some topics. */
  deleteTopics(input: TopicsDeleted): void {
    if (input.topics.length === 0) return
    for (const groupId of this.#replay().keys()) this.execute(groupId, input)
  }

  /** The topics that have offsets. A new coordinator may have missed their deletion. */
  storedTopics(): readonly TopicName[] {
    return [...new Set([...this.#replay().values()].flatMap(storedIn).map(topicOf))]
  }

  /** Reads what earlier coordinators and transactions have appended. */
  #replay(): ReadonlyMap<string, GroupEntry<ServedOffsetCommit>> {
    for (const { entries } = this.#log; this.#end < entries.length; this.#end += 1)
      replayInto(this.groups, entries[this.#end]?.content as OffsetsLogContent<ServedOffsetCommit>)
    return this.groups
  }
}
