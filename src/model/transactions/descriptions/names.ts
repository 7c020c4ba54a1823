/** How the timeline of a counterexample names the coordinators, leaders, log entries and requests of transactions. */
import { noBroker } from "../../broker/ids.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import { offsetsLog, type ProducerIdAndEpoch, type TxnLogContent } from "../entries.ts"
import type { LeaderLog } from "../logs.ts"
import type { TxnRequest } from "../requests.ts"
import type { TransactionalView } from "../state.ts"
import type { TransactionSetup } from "../transactions.ts"

/** The id by which a timeline names a broker. With one log for each partition, a reader sees no brokers, so it is `noBroker`. */
export const toShownBroker = ({ logs }: TransactionSetup, broker: BrokerId): BrokerId =>
  logs.hidesBrokers ? noBroker : broker

/** The transaction coordinator on a broker, as a subject. */
export const coordinatorName = (broker: BrokerId): string =>
  broker === noBroker ? "the coordinator" : `coordinator ${broker}`

/** A partition's column, and its lane in a picture. */
export const partitionLane = (partition: PartitionName): string => (partition === offsetsLog ? "group" : partition)

/** The leader of a partition, as a subject. */
export function leaderName(broker: BrokerId, partition: PartitionName): string {
  if (broker !== noBroker) return `broker ${broker}`
  return partition === offsetsLog ? "the group coordinator" : partition
}

/** The first producer id of each transactional id needs no mention. */
export const formatIdentity = ({ ids }: TransactionSetup, { producerId, producerEpoch }: ProducerIdAndEpoch): string =>
  `${producerId > ids.length ? `producer id ${producerId}, ` : ""}epoch ${producerEpoch}`

export const formatShortIdentity = (
  { ids }: TransactionSetup,
  { producerId, producerEpoch }: ProducerIdAndEpoch,
): string => `${producerId > ids.length ? `p${producerId}` : ""}e${producerEpoch}`

export const isSame = (a: ProducerIdAndEpoch, b: ProducerIdAndEpoch): boolean =>
  a.producerId === b.producerId && a.producerEpoch === b.producerEpoch

/** An entry of a log in a few characters. */
export function formatEntry(content: TxnLogContent): string {
  if (content.kind === "marker") return content.result === "commit" ? "C" : "A"
  if (content.kind === "state") return content.state?.status ?? "deleted"
  if (content.kind === "assignment") return `g${content.generation}`
  const transaction = "transaction" in content ? `t${content.transaction}` : ""
  return content.kind === "offset" ? `${transaction}@${content.offset}` : transaction
}

/** An entry of a log in words. */
export function describeEntry(content: TxnLogContent): string {
  if (content.kind === "marker") return `the ${content.result} marker`
  if (content.kind === "assignment") return `generation ${content.generation}`
  if (content.kind === "state")
    return content.state?.status === "Ongoing"
      ? `Ongoing (${content.state.partitions.join(", ")})`
      : formatEntry(content)
  const of = "transaction" in content ? ` of t${content.transaction}` : ""
  return `${content.kind === "offset" ? `offset ${content.offset}` : "a record"}${of}`
}

/** The name in Kafka's protocol. */
export function requestName(request: TxnRequest): string {
  if (request.kind === "Produce" && request.written.kind === "offset") return "TxnOffsetCommit"
  return request.kind === "AddPartitionsToTxn" && request.partition === offsetsLog ? "AddOffsetsToTxn" : request.kind
}

/** What a request carries, in a few words. */
export function describeRequestContent(transactions: TransactionSetup, request: TxnRequest): string {
  if (request.kind === "OffsetCommit") return describeEntry(request.committed)
  if (request.kind === "Produce")
    return `${formatEntry(request.written)}, ${formatIdentity(transactions, request.written)}`
  if (request.kind === "WriteTxnMarkers")
    return `${request.marker.result}, ${formatIdentity(transactions, request.marker)}`
  const identity = request.identity ? formatIdentity(transactions, request.identity) : "no epoch"
  return request.kind === "EndTxn" ? `${request.result}, ${identity}` : identity
}

/** The log of a partition at the leader with the highest epoch. */
export const newestLog = (
  { logs }: TransactionSetup,
  state: TransactionalView,
  partition: PartitionName,
): LeaderLog | undefined =>
  logs.brokers
    .flatMap((broker) => logs.leader(state, broker, partition) ?? [])
    .toSorted((a, b) => b.leaderEpoch - a.leaderEpoch)[0]

/** The entries of a log that have a content, from an offset on. */
export const contentsOf = (log: LeaderLog | null | undefined, from = 0): readonly TxnLogContent[] =>
  (log?.entries ?? []).slice(from).flatMap((entry) => entry?.content ?? [])
