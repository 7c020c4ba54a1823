import type { Draft } from "immer"
import type { Action } from "../../../src/engine/model.ts"
import { removeLaggingFollowers } from "../../../src/model/broker/actions/replication/shrink-isr.ts"
import type { Kafka } from "../../../src/model/broker/config.ts"
import type { PartitionName, ReplicaName } from "../../../src/model/broker/ids.ts"
import { noKafkaHistory } from "../../../src/model/broker/initial.ts"
import { clientProcess, replicaName } from "../../../src/model/broker/names.ts"
import { appendContent } from "../../../src/model/broker/replica/append.ts"
import type { Replica } from "../../../src/model/broker/replica/state.ts"
import type { TopicConfig } from "../../../src/model/broker/topics-config.ts"
import type { CleanerRules } from "../../../src/model/compaction/behaviour.ts"
import type { CoordinatorRules } from "../../../src/model/groups/coordinator/behaviour.ts"
import { kraftActions } from "../../../src/model/kraft/actions/index.ts"
import type { KraftClusterConfig } from "../../../src/model/kraft/config.ts"
import { createKraft, type Kraft } from "../../../src/model/kraft/kraft.ts"
import { diffMetadata } from "../../../src/model/kraft/metadata-delta.ts"
import { metadataInLog } from "../../../src/model/kraft/metadata-in-log.ts"
import { newestVersion } from "../../../src/model/kraft/metadata-log.ts"
import { coldStart } from "../../../src/model/kraft/model.ts"
import type { VoterId } from "../../../src/model/kraft/quorum/voters.ts"
import type { KraftCluster, MetadataImage } from "../../../src/model/kraft/state.ts"
import { splitWords } from "../../../src/model/schedule.ts"
import { newComputedTable } from "../../../src/model/tables.ts"
import type { TransactionRules } from "../../../src/model/transactions/config.ts"
import { coordinatorActions } from "../../../src/model/transactions/coordinator/actions.ts"
import type { TxnLogContent } from "../../../src/model/transactions/entries.ts"
import { noTransactionHistory } from "../../../src/model/transactions/history.ts"
import type { TransactionLogs } from "../../../src/model/transactions/logs.ts"
import { partitionActions } from "../../../src/model/transactions/partition/actions.ts"
import { deletedTopicActions } from "../../../src/model/transactions/replicated/deleted-topics.ts"
import { replicaLogs } from "../../../src/model/transactions/replicated/logs.ts"
import type { TransactionalState } from "../../../src/model/transactions/state.ts"
import {
  createTransactionSetup,
  isOutsideCall,
  type TransactionSetup,
} from "../../../src/model/transactions/transactions.ts"
import { initialVersions } from "../../../src/model/transactions/versions.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { invariant } from "../../../src/support/errors.ts"

/*
 * A served cluster has the state and the actions of the model `kraft` with transactions. But its clients are outside the model, so
 * nobody knows its topics, producers and requests in advance. Their lists follow the state, and the driver names the choices.
 */

export interface ServedRules {
  readonly cluster: KraftClusterConfig
  readonly transactions: TransactionRules
  readonly group: CoordinatorRules
  readonly cleaner: CleanerRules
}

export function createServedRules(
  cluster: KraftClusterConfig,
  group: CoordinatorRules,
  cleaner: CleanerRules,
): ServedRules {
  invariant(cluster.transactions, "an open cluster without transactions")
  return { cluster, transactions: cluster.transactions, group, cleaner }
}

export type ServedState = KraftCluster & TransactionalState

/** A replica that steps change in place. */
export type ServedReplica = Draft<Replica>

type FetchChannels = Draft<ServedState>["fetchChannels"]

export interface ClusterSizes {
  readonly brokers: number
  readonly controllers: number
  /** So many of the first brokers are the first controllers too. */
  readonly combinedNodes?: number | undefined
}

export interface ServedModel {
  readonly voters: readonly VoterId[]
  readonly kraft: Kraft
  readonly transactions: TransactionSetup
  readonly actions: ReadonlyMap<string, Action<ServedState>>
  /** Plain data, which the effects change in place. A draft would copy a whole log for each batch. */
  readonly state: Draft<ServedState>
  /**
   * The fetch channels of each partition. Messages about different partitions can overtake each other, so the steps of one partition
   * can run with only its own messages in the state, and need not search those of all others.
   */
  readonly fetches: ReadonlyMap<PartitionName, FetchChannels>
  /** Makes room for the partitions of a decision, and uses up its topic ids, before the controller appends it. */
  admit(decision: MetadataImage): void
  /** Forgets a deleted partition, once no broker has a replica of it. */
  release(partition: PartitionName): void
}

/** The driver's callbacks. `checkOffsets` lets the group coordinator validate a transaction's offset commit. */
interface Hooks extends Required<Pick<TransactionSetup, "checkOffsets">> {
  /** Is called for each batch that transactions append, and gives its entries their value. */
  appending(partition: PartitionName, first: TxnLogContent): number
}

/** All plain producers share this client's channels. */
export const outsideClient = clientProcess(1)

/**
 * The budgets of the faults that a served cluster can have. The driver decides when they happen, so they never run out.
 */
const unlimited = splitWords(
  "brokerCrashes controllerCrashes controlledShutdowns lostDisks sessionExpiries slowFollowers transactionTimeouts",
)

/** Any name can be a topic. Brokers take the real values from the metadata. */
const topicConfigs = newComputedTable<TopicConfig>(
  () => [],
  () => ({ partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, exists: false }),
)

export const emptyHistory = (): Draft<ServedState["history"]> =>
  JSON.parse(JSON.stringify({ ...noKafkaHistory, ...noTransactionHistory }))

/** Brokers and controllers that have just been started, without any topic. `booted` is the JSON of an equal cluster's first state at rest. */
export function createServedModel(
  rules: ServedRules,
  { brokers, controllers, combinedNodes = 0 }: ClusterSizes,
  hooks: Hooks,
  booted?: string,
): ServedModel {
  const voters = upTo(controllers)
  const combined = Object.fromEntries(upTo(combinedNodes).map((id) => [id, id]))
  // A combined node loses its metadata log with its disk, and no command can add it to the quorum again. So the quorum
  // is static, and knows a voter by its number alone (`voterIdentity`).
  const ofNodes = combinedNodes > 0 && ({ grain: "voters", combined, voterIdentity: "number" } as const)
  const config: KraftClusterConfig = {
    ...rules.cluster,
    kraft: { ...rules.cluster.kraft, grain: "raft", controllers, ...ofNodes },
    kafka: { ...rules.cluster.kafka, brokers, topics: {} },
    transactions: undefined,
  }
  const fixed = createKraft(config)
  const partitions: PartitionName[] = []
  const fetches = new Map<PartitionName, FetchChannels>()
  const kafka: Kafka = { ...fixed.kafka, partitions, topicConfigs, isServed: true }
  const kraft = { ...fixed, kafka }
  const state: Draft<ServedState> = {
    // Steps change the state in place, so no object may be shared. The round trip through JSON copies each one.
    ...JSON.parse(booted ?? JSON.stringify(coldStart(config, kafka, voters))),
    producers: {},
    members: {},
    coordinators: {},
    calls: {},
    versions: initialVersions({ ...rules.transactions, producers: [] }, []),
    verifications: {},
    slowReads: {},
    outbox: [],
    issued: { transactions: 0, producerIds: 0 },
    budgets: Object.fromEntries(unlimited.map((name) => [name, Number.POSITIVE_INFINITY])),
    history: emptyHistory(),
  }
  const transactions = createServedTransactions(kafka, rules.transactions, state, hooks)
  const actions = servedActions(kraft, voters, transactions)
  const replicasOf = (partition: PartitionName): readonly ReplicaName[] =>
    kafka.brokers.map((broker) => replicaName(broker, partition))
  return {
    voters,
    kraft,
    transactions,
    state,
    actions: new Map(actions.map((one) => [one.name, one])),
    fetches,
    admit(decision) {
      const delta = diffMetadata(newestVersion(state).metadata, decision)
      for (const topic of delta.topics)
        state.counters.topicIds = Math.max(state.counters.topicIds, decision.topics[topic]?.topicId ?? 0)
      for (const partition of delta.partitions.filter((one) => !fetches.has(one))) {
        partitions.push(partition)
        fetches.set(partition, Object.fromEntries(Object.keys(state.fetchChannels).map((link) => [link, []])))
        for (const name of replicasOf(partition)) state.replicas[name] = null
      }
    },
    release(partition) {
      if (!replicasOf(partition).every((name) => state.replicas[name] === null)) return
      fetches.delete(partition)
      partitions.splice(partitions.indexOf(partition), 1)
      for (const name of replicasOf(partition)) delete state.replicas[name]
    },
  }
}

/** The actions of a served cluster. Their lists of choices miss later topics and requests, so the driver passes its own. */
export const servedActions = (
  kraft: Kraft,
  voters: readonly VoterId[],
  transactions: TransactionSetup,
): Action<ServedState>[] =>
  [
    ...kraftActions(kraft, {}, voters),
    removeLaggingFollowers(kraft.kafka),
    ...coordinatorActions(transactions),
    ...partitionActions(transactions),
    ...deletedTopicActions(transactions, kraft.kafka, exists),
  ] as Action<ServedState>[]

/** A transaction knows its partitions by name, so it also reaches a later topic of that name. */
const exists = (_partition: PartitionName, found: unknown): boolean => found != null

function createServedTransactions(
  kafka: Kafka,
  rules: TransactionRules,
  state: ServedState,
  { checkOffsets, appending }: Hooks,
): TransactionSetup {
  const logs: TransactionLogs = {
    ...replicaLogs(kafka, metadataInLog, exists),
    // The state is no draft, so a log can be read without a copy.
    isPlain: true,
    append(draft: Draft<ServedState>, broker, partition, batch) {
      const value = appending(partition, batch[0] as TxnLogContent)
      return appendContent(
        kafka,
        draft,
        { broker, partition },
        batch.map((content) => ({ value, content: Object.freeze(content) })),
      )
    },
  }
  return {
    // The empty arguments are the partitions and the fault budgets, which a search knows in advance.
    ...createTransactionSetup({ ...rules, producers: [] }, logs, [], {}),
    checkOffsets,
    // `state.calls` has the transactional requests in progress: those of outside producers, and the coordinators'
    // marker writes. A search has fixed lists of them, and here the lists are computed from the state.
    get partitions() {
      return Object.values(state.calls).flatMap((call) =>
        call?.request.kind === "WriteTxnMarkers" ? call.request.partition : [],
      )
    },
    calls: {
      late: [],
      get producers() {
        return Object.keys(state.calls).filter(isOutsideCall)
      },
      get markers() {
        return Object.keys(state.calls).filter((name) => !isOutsideCall(name))
      },
    },
  }
}
