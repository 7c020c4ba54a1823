// What the handlers in `apis/` share: how a handler is defined, the context of its request, and lookups of topics and
// partitions in the metadata of the broker that received it.

import type { Kafka } from "../../src/model/broker/config.ts"
import type { BrokerId, PartitionName } from "../../src/model/broker/ids.ts"
import type { Replica } from "../../src/model/broker/replica/state.ts"
import type { Address } from "../wire/dial.ts"
import { type ErrorName, errorCode } from "../wire/kafka/errors.ts"
import { type StructOf, uuid } from "../wire/kafka/fields.ts"
import type { Api, apis, KafkaResponses, Sparse } from "../wire/kafka/messages.ts"
import { withReadCommitted } from "./model/transaction-index.ts"
import type { ClusterServer } from "./server.ts"
import { type ServedTopic, topicsAt } from "./topic-index.ts"
import type { ApiError } from "./topics.ts"

/** Where and how a request has arrived. */
export interface BrokerRequestContext {
  readonly server: ClusterServer
  readonly addresses: ReadonlyMap<BrokerId, Address>
  readonly broker: BrokerId
  readonly version: number
  readonly clientId: string
  readonly clientHost: string
  /** Whether the connection is still there. */
  isOpen(): boolean
}

export type ApiRequest<A extends Api> = StructOf<(typeof apis)[A]["request"]>
export type ApiResponse<A extends Api> = Sparse<KafkaResponses[A]>

/** A write with acks=0 gets no response. If it fails, its connection closes. */
type HandlerResult<A extends Api> = ApiResponse<A> | "silence" | "close"

export interface ServedApi<A extends Api = Api> {
  readonly api: A
  readonly versions: readonly [first: number, last: number]
  /** Hands the request to the model before it first waits. The cluster then settles. */
  handle(request: ApiRequest<A>, context: BrokerRequestContext): HandlerResult<A> | Promise<HandlerResult<A>>
}

export const defineApi = <A extends Api>(
  api: A,
  versions: ServedApi["versions"],
  handle: ServedApi<A>["handle"],
): ServedApi => ({ api, versions, handle }) as ServedApi

/** The model has Kafka's names for errors, and a shorter one for NOT_LEADER_OR_FOLLOWER. */
export type ServedErrorName = ErrorName | "NOT_LEADER"

export const toErrorCode = (error: ServedErrorName | null | undefined): number =>
  errorCode(error === "NOT_LEADER" ? "NOT_LEADER_OR_FOLLOWER" : (error ?? "NONE"))

export const errorFields = (refused: ApiError | null) => ({
  errorCode: toErrorCode(refused?.[0]),
  errorMessage: refused?.[1]?.slice(0, 1000) ?? null,
})

/** The protocol writes −1 for an epoch that must not be checked. */
export const epochOrNull = (epoch: number): number | null => (epoch === -1 ? null : epoch)

export interface TopicReference {
  readonly name: string | null
  readonly topicId?: string
}

export type UnknownTopicError = "UNKNOWN_TOPIC_ID" | "UNKNOWN_TOPIC_OR_PARTITION"

/** Finds a topic in the metadata of the broker, by its id or else by its name. */
export function findTopic(
  { server, broker }: BrokerRequestContext,
  { name, topicId = uuid.fallback }: TopicReference,
): ServedTopic | UnknownTopicError {
  const { byName, byUuid } = topicsAt(server, broker)
  return topicId === uuid.fallback
    ? (byName.get(name ?? "") ?? "UNKNOWN_TOPIC_OR_PARTITION")
    : (byUuid.get(topicId) ?? "UNKNOWN_TOPIC_ID")
}

export interface FoundPartition {
  readonly topic: ServedTopic
  readonly partition: PartitionName
  readonly replica: Replica | null
}

export function findPartition(
  context: BrokerRequestContext,
  reference: TopicReference,
  index: number,
): FoundPartition | UnknownTopicError {
  const topic = findTopic(context, reference)
  if (typeof topic === "string") return topic
  const partition = topic.partitions[index]
  return partition === undefined
    ? "UNKNOWN_TOPIC_OR_PARTITION"
    : { topic, partition, replica: context.server.driver.replica(context.broker, partition) }
}

/**
 * The brokers' configuration for a consumer's reads. At level 1, which is `read_committed`, reads end at the last
 * stable offset.
 */
export const viewAtIsolation = ({ server }: BrokerRequestContext, isolationLevel: number): Kafka =>
  isolationLevel === 1 ? withReadCommitted(server.driver.kraft.kafka) : server.driver.kraft.kafka

/** A broker forwards an administrator's request to the controller. */
export function forwardToController(
  { server, broker }: BrokerRequestContext,
  ask: () => ApiError | ErrorName | null,
): ReturnType<typeof errorFields> {
  const result = server.driver.reachesController(broker) ? ask() : "REQUEST_TIMED_OUT"
  return errorFields(typeof result === "string" ? [result] : result)
}

/** The brokers that this one considers alive. */
export const liveBrokers = ({
  server,
  broker,
  addresses,
}: BrokerRequestContext): readonly (Address & { readonly nodeId: BrokerId })[] =>
  [...addresses]
    .filter(([id]) => server.driver.metadataAt(broker).brokers[id]?.isFenced === false)
    .map(([nodeId, address]) => ({ nodeId, ...address }))
