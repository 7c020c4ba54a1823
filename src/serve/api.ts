import type { Kafka } from "../model/broker/config.ts"
import type { BrokerId, PartitionName } from "../model/broker/ids.ts"
import type { Replica } from "../model/broker/replica/state.ts"
import { withReadCommitted } from "../model/served/transaction-index.ts"
import type { Address } from "../wire/dial.ts"
import { type ErrorName, errorCode } from "../wire/kafka/errors.ts"
import { type StructOf, uuid } from "../wire/kafka/fields.ts"
import type { Answers, Api, apis, Sparse } from "../wire/kafka/messages.ts"
import type { Server } from "./server.ts"
import { type Topic, topicsAt } from "./topic-index.ts"
import type { Refused } from "./topics.ts"

/** Where and how a request has arrived. */
export interface Arrived {
  readonly server: Server
  readonly addresses: ReadonlyMap<BrokerId, Address>
  readonly broker: BrokerId
  readonly version: number
  readonly clientId: string
  readonly clientHost: string
  /** Whether the connection is still there. */
  isOpen(): boolean
}

export type RequestOf<A extends Api> = StructOf<(typeof apis)[A]["request"]>
export type AnswerOf<A extends Api> = Sparse<Answers[A]>

/** A write with acks=0 gets no response. If it fails, its connection closes. */
type Outcome<A extends Api> = AnswerOf<A> | "silence" | "close"

export interface ServedApi<A extends Api = Api> {
  readonly api: A
  readonly versions: readonly [first: number, last: number]
  /** Hands the request to the model before it first waits. The cluster then settles. */
  handle(request: RequestOf<A>, at: Arrived): Outcome<A> | Promise<Outcome<A>>
}

export const serves = <A extends Api>(
  api: A,
  versions: ServedApi["versions"],
  handle: ServedApi<A>["handle"],
): ServedApi => ({ api, versions, handle }) as ServedApi

/** The model has Kafka's names for errors, and a shorter one for NOT_LEADER_OR_FOLLOWER. */
export type AnyError = ErrorName | "NOT_LEADER"

export const code = (error: AnyError | null | undefined): number =>
  errorCode(error === "NOT_LEADER" ? "NOT_LEADER_OR_FOLLOWER" : (error ?? "NONE"))

export const errorFields = (refused: Refused | null) => ({
  errorCode: code(refused?.[0]),
  errorMessage: refused?.[1]?.slice(0, 1000) ?? null,
})

/** The protocol writes −1 for an epoch that must not be checked. */
export const epochOrNull = (epoch: number): number | null => (epoch === -1 ? null : epoch)

export interface TopicReference {
  readonly name: string | null
  readonly topicId?: string
}

export type Unknown = "UNKNOWN_TOPIC_ID" | "UNKNOWN_TOPIC_OR_PARTITION"

/** Finds a topic in the metadata of the broker, by its id or else by its name. */
export function findTopic(
  { server, broker }: Arrived,
  { name, topicId = uuid.fallback }: TopicReference,
): Topic | Unknown {
  const { byName, byUuid } = topicsAt(server, broker)
  return topicId === uuid.fallback
    ? (byName.get(name ?? "") ?? "UNKNOWN_TOPIC_OR_PARTITION")
    : (byUuid.get(topicId) ?? "UNKNOWN_TOPIC_ID")
}

export interface FoundPartition {
  readonly topic: Topic
  readonly partition: PartitionName
  readonly replica: Replica | null
}

export function findPartition(at: Arrived, reference: TopicReference, index: number): FoundPartition | Unknown {
  const topic = findTopic(at, reference)
  if (typeof topic === "string") return topic
  const partition = topic.partitions[index]
  return partition === undefined
    ? "UNKNOWN_TOPIC_OR_PARTITION"
    : { topic, partition, replica: at.server.driver.replica(at.broker, partition) }
}

/** The brokers as a consumer with an isolation level sees them. */
export const seenWith = ({ server }: Arrived, isolationLevel: number): Kafka =>
  isolationLevel === 1 ? withReadCommitted(server.driver.kraft.kafka) : server.driver.kraft.kafka

/** A broker forwards an administrator's request to the controller. */
export function forwarded(
  { server, broker }: Arrived,
  ask: () => Refused | ErrorName | null,
): ReturnType<typeof errorFields> {
  const result = server.driver.reachesController(broker) ? ask() : "REQUEST_TIMED_OUT"
  return errorFields(typeof result === "string" ? [result] : result)
}

/** The brokers that this one considers alive. */
export const liveBrokers = ({
  server,
  broker,
  addresses,
}: Arrived): readonly (Address & { readonly nodeId: BrokerId })[] =>
  [...addresses]
    .filter(([id]) => server.driver.metadataAt(broker).brokers[id]?.isFenced === false)
    .map(([nodeId, address]) => ({ nodeId, ...address }))
