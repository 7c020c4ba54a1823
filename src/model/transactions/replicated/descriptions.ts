/**
 * Merges the timeline of transactions with that of the cluster that stores their logs. The details of the violation
 * (`where`) decide the emphasis. For a transaction property, the brokers' columns show the end of the coordinator's log
 * and routine replication is minor. For any other property, the cluster's own columns are shown.
 */
import type { Happening, Story, Summary, Where } from "../../../engine/index.ts"
import type { Replica } from "../../broker/index.ts"
import { type ActionDescriptions, combineTimelines, describeAction } from "../../timeline-parts.ts"
import { createTransactionTimeline } from "../descriptions/index.ts"
import { coordinatorName, formatEntry } from "../descriptions/names.ts"
import { type TxnLogContent, transactionLog } from "../entries.ts"
import type { TransactionSetup } from "../transactions.ts"
import type { ReplicatedTxnState } from "./logs.ts"

const actionDescriptions: ActionDescriptions = {
  SkipUnknownPartition: [
    "{coordinator}",
    "finds no leader of {partition} in its metadata, assumes that it was deleted, and drops the marker",
  ],
  MissDeletedTopic: ["producer {producer}", "finds no leader for {partition}, whose topic is deleted"],
}

/** Only the properties of transactions name these, or an offset that is no record of a plain client. */
const isOfTransactions = (where: Where): boolean =>
  ["transaction", "id", "producer", "producers", "marker", "member", "owner", "input"].some((name) => name in where) ||
  ("offset" in where && ("what" in where || !("partition" in where)))

/**
 * The timeline of a cluster with that of its transactions. If they violate a property, the brokers' columns show the
 * coordinator's log. The column `coordinator` is then emptied. Of the cluster's lines about appends, only those of
 * plain records (`r1`) are kept, because the timeline of transactions tells its own.
 */
export function createReplicatedTimeline(
  transactions: TransactionSetup,
  cluster: Story<ReplicatedTxnState>,
): Story<ReplicatedTxnState> {
  const own = createTransactionTimeline(transactions)
  const ofBrokers = (where: Where): Where => (isOfTransactions(where) ? {} : where)
  // The first columns have room even in a narrow table.
  const partitions = (columns: Summary = {}): Summary =>
    Object.fromEntries(Object.entries(columns).filter(([name]) => transactions.dataPartitions.includes(name)))
  return combineTimelines<ReplicatedTxnState>(
    {
      happenings(before, _after, { action, choice }) {
        const request = before.calls[String((choice as Where).call)]?.request
        const coordinator = request?.kind === "WriteTxnMarkers" ? coordinatorName(request.coordinator) : "a coordinator"
        return describeAction(actionDescriptions, {
          action,
          choice: { partition: "a partition", producer: 1, ...request, coordinator },
        })
      },
    },
    { ...own, summary: () => ({}) },
    {
      summary: (state, where) =>
        isOfTransactions(where)
          ? {
              ...partitions(own.summary?.(state, where)),
              ...cluster.summary(labelEntries(state, 1), { partition: transactionLog }),
              ...own.summary?.(state, where),
              coordinator: "",
            }
          : cluster.summary(labelEntries(state), where),
      happenings: (before, after, step, where) =>
        cluster
          .happenings(labelEntries(before), labelEntries(after), step, ofBrokers(where))
          .filter(({ does }) => !/^appends (?!r\d)/.test(does))
          .map((one) => (isOfTransactions(where) && isRoutine(one) ? { ...one, isMinor: true } : one)),
      messages: (state, where) => cluster.messages?.(state, ofBrokers(where)) ?? [],
      place: (...given) => cluster.place?.(...given),
      reasons: (state, where, ...rest) =>
        isOfTransactions(where) ? [] : (cluster.reasons?.(labelEntries(state), where, ...rest) ?? []),
      legend: `coordinator 1: the one on broker 1. r1: a record outside transactions. leads: acts as the leader. Beside a broker, e1 is its leader epoch. If a transaction property is violated, the brokers, the leader and the ISR are those of ${transactionLog}, and each broker shows its last record.`,
    },
  )
}

/** Replication that goes well says little about a transaction. */
const isRoutine = ({ does }: Happening): boolean =>
  /^(replicates|commits) [^,]*$/.test(does) && !does.includes(" without ")

const withLabels = new WeakMap<Replica, Replica>()

/** A state whose entries have the names that the timeline of brokers uses. With `last`, each log shows only so many. */
function labelEntries(state: ReplicatedTxnState, last?: number): ReplicatedTxnState {
  const replicas = Object.entries(state.replicas).map(([name, replica]) => {
    if (replica === null) return [name, null]
    // The timeline of brokers compares replicas by identity.
    const named = withLabels.get(replica) ?? {
      ...replica,
      log: replica.log.map((entry) =>
        entry?.content ? { ...entry, label: formatEntry(entry.content as TxnLogContent) } : entry,
      ),
    }
    withLabels.set(replica, named)
    return [name, last === undefined ? named : { ...named, log: named.log.slice(-last) }]
  })
  return { ...state, replicas: Object.fromEntries(replicas) }
}
