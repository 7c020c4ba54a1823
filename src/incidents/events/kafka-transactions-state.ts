// What the events of transactions read of a cluster: whom an event means by default, and why a producer cannot do
// something.

import {
  findPartition,
  type KafkaClusterState,
  replicaOf,
  storedMetadata,
} from "../../../properties/kafka/stored-partitions.ts"
import { topicOf } from "../../model/broker/index.ts"
import { isServing } from "../../model/broker/liveness.ts"
import type { TransactionRules } from "../../model/transactions/config.ts"
import type { TransactionalState } from "../../model/transactions/state.ts"
import { idOf } from "../../model/transactions/transactions.ts"
import { partAt } from "../../support/validate.ts"
import { FailedRequest, ImpossibleEvent, InvalidEvent, parseId } from "../language/vocabulary.ts"
import { type KafkaDraft, resolvePartition } from "./kafka-arguments.ts"
import { listValues } from "./step-word.ts"

export type TransactionalCluster = KafkaClusterState & TransactionalState

/**
 * Whether a configuration is built for the events of transactions. Any other keeps the timing of the model's own
 * applications.
 */
export const hasTransactionEvents = (config: unknown): boolean =>
  partAt(config, ["transactions", "interactive"]) === true

export function stateOf({ config, state }: KafkaDraft): TransactionalCluster {
  if (hasTransactionEvents(config)) return state as TransactionalCluster
  throw new InvalidEvent("expected transactions.interactive true, which the events of transactions need")
}

export const rulesOf = ({ config }: KafkaDraft): TransactionRules =>
  partAt(config, ["transactions"]) as TransactionRules

export const listProducers = ({ producers }: TransactionalState): readonly number[] =>
  Object.keys(producers).map(Number)

const idOfProducer = (draft: KafkaDraft, producer: number): string => idOf({ rules: rulesOf(draft) }, producer)

/** The producer that an event names, or else the one that `choose` gives. */
export function resolveProducer(
  draft: KafkaDraft,
  word: string | undefined,
  choose: (draft: KafkaDraft) => number,
): number {
  const { producers } = stateOf(draft)
  return word === undefined ? choose(draft) : parseId(producers, "producer", word)
}

/** The instance of the first transactional id that has started last. */
export const findNewestProducer = (draft: KafkaDraft): number =>
  listProducers(stateOf(draft)).findLast(
    (one) => idOfProducer(draft, one) === idOfProducer(draft, 1) && stateOf(draft).producers[one]?.status !== "absent",
  ) ?? 1

/** The producer of the last transaction that is still open, or else of the last one. */
export function findLastWriter(draft: KafkaDraft): number {
  const { history, producers } = stateOf(draft)
  const begun = Object.entries(history.begun)
  const open = begun.findLast(([number, { producer }]) => producers[producer]?.transaction?.number === Number(number))
  return (open ?? begun.at(-1))?.[1].producer ?? findNewestProducer(draft)
}

/** Arguments other than topics are read in lower case. */
export function resolveTransactionalId(draft: KafkaDraft, word: string | undefined): string {
  const ids = [...new Set(listProducers(stateOf(draft)).map((one) => idOfProducer(draft, one)))]
  const id =
    word === undefined ? idOfProducer(draft, findLastWriter(draft)) : ids.find((one) => one.toLowerCase() === word)
  if (id !== undefined) return id
  throw new InvalidEvent(`expected a transactional id (${ids.join(", ")}), found ${word}`)
}

/** Transactions use only the first few partitions, and none that an event creates. */
export function resolveDataPartition(draft: KafkaDraft, word?: string): string {
  const usable = listValues(draft, "SendRecord", "partition")
  const partition = resolvePartition(draft, word)
  if (usable.includes(partition)) return partition
  if (word === undefined && usable[0] !== undefined) return usable[0]
  throw new InvalidEvent(`expected a partition that transactions can use (${usable.join(", ")}), found ${word}`)
}

/** The model's transactions know a topic by its first id. */
export function requireOriginalTopic({ model, state }: KafkaDraft, partition: string): void {
  const [first, now] = [model.initial, state].map((one) => storedMetadata(one).topics[topicOf(partition)]?.topicId)
  if (first !== undefined && now !== undefined && first !== now)
    throw new ImpossibleEvent(`the model's transactions do not use ${partition}, whose topic was created again`)
}

/** Splits the arguments `[PRODUCER] [PARTITION…]`. */
export const splitProducer = (words: readonly string[]): readonly [string | undefined, ...string[]] =>
  /^\d+$/.test(words[0] ?? "") ? [words[0], ...words.slice(1)] : [undefined, ...words]

/** Refuses an event of a producer that does not run. */
export function requireProcess({ producers }: TransactionalState, producer: number): void {
  const { status } = producers[producer] ?? {}
  if (status === "absent") throw new ImpossibleEvent(`producer ${producer} has not started`)
  if (status === "crashed") throw new ImpossibleEvent(`producer ${producer} has crashed`)
}

/** Refuses a call that the client rejects itself. After a fatal error, each call fails with that error. */
export function requireUsable(state: TransactionalCluster, producer: number): void {
  requireProcess(state, producer)
  if (state.producers[producer]?.status === "initialising" && !storedMetadata(state).topics.__transaction_state)
    throw new FailedRequest("the call fails, because __transaction_state does not exist (COORDINATOR_NOT_AVAILABLE)")
  if (state.producers[producer]?.status !== "failed") return
  // Only a producer that has given up on a record fails without a response.
  const error = state.history.producerErrors[producer] ?? "REQUEST_TIMED_OUT"
  throw new FailedRequest(`the call fails, because producer ${producer} has had a fatal error (${error})`)
}

/** Why a producer that runs is not free for its next transaction. */
export function explainBusy({ producers }: TransactionalState, producer: number): string {
  const { status, transaction } = producers[producer] ?? {}
  if (transaction?.undecided) return `producer ${producer} has the open transaction t${transaction.number}`
  if (transaction) return `producer ${producer} still waits for the ${transaction.result} of t${transaction.number}`
  return `producer ${producer} still waits for the response to ${status === "initialising" ? "InitProducerId" : "its offset commit"}`
}

/** The broker that leads a partition by the committed metadata, if it knows that and runs. */
export function findActingLeader(state: KafkaClusterState, partition: string): number | undefined {
  const stored = findPartition(state, partition)
  const leader = stored?.leader ?? undefined
  if (stored === undefined || leader === undefined || !isServing(state, leader)) return undefined
  return replicaOf(state, stored, leader)?.leadership ? leader : undefined
}

/** Why a partition takes no write with acks=all. Undefined if the metadata shows no reason. */
export function explainOutage(state: KafkaClusterState, partition: string): string | undefined {
  const stored = findPartition(state, partition)
  const withError = (reason: string, error: string): string =>
    `${partition} ${reason} (${partition.startsWith("__") ? "COORDINATOR_NOT_AVAILABLE" : error})`
  if (stored === undefined) return withError("does not exist", "UNKNOWN_TOPIC_OR_PARTITION")
  if (findActingLeader(state, partition) === undefined)
    return withError("has no running leader", "LEADER_NOT_AVAILABLE")
  const least = Math.min(storedMetadata(state).topics[topicOf(partition)]?.minInsyncReplicas ?? 1, stored.target.length)
  return stored.isr.length < least ? withError("is below min.insync.replicas", "NOT_ENOUGH_REPLICAS") : undefined
}
