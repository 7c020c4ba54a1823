/**
 * A call describes one Kafka request for the recorder, without sending it: the request itself, how to read the
 * response, and what the history shows. `f` is the name of the operation in the history. The other files of this folder
 * build calls, and `KafkaClient` sends them.
 */
import type { CallOptions } from "../../../kafka/connection.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../../../kafka/messages.ts"

/** One request, and how a history shows it and its response. */
export interface KafkaCall<A extends Api, Observed> extends CallOptions {
  readonly f: string
  /** What the history shows of the request. */
  readonly seen: { readonly [name: string]: unknown }
  readonly api: A
  readonly request: KafkaRequests[A]
  readonly read: (response: KafkaResponses[A]) => Observed & { readonly errorCode: number }
  /** For writes: the errors after which it may have happened nevertheless. A read that gets no response has failed. */
  readonly uncertain?: readonly string[]
}

/** Infers the types of a call from its fields. */
export function call<A extends Api, Observed>(fields: KafkaCall<A, Observed>): KafkaCall<A, Observed> {
  return fields
}

export const uncertainErrors = [
  "NETWORK_EXCEPTION",
  "REQUEST_TIMED_OUT",
  "UNKNOWN_SERVER_ERROR",
  "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
  "KAFKA_STORAGE_ERROR",
  "DUPLICATE_SEQUENCE_NUMBER",
]

/** With acks=all, a leader appends first, and may lose leadership while it waits for the followers. So may a coordinator. */
export const uncertainErrorsWithAcksAll = [
  ...uncertainErrors,
  "NOT_LEADER_OR_FOLLOWER",
  "LEADER_NOT_AVAILABLE",
  "UNKNOWN_TOPIC_OR_PARTITION",
  "NOT_COORDINATOR",
  "COORDINATOR_NOT_AVAILABLE",
]

/** `orders-0`, as people write it. */
export type TopicPartitionName = `${string}-${number}`

export function splitPartitionName(partition: TopicPartitionName): readonly [topic: string, index: number] {
  const dash = partition.lastIndexOf("-")
  return [partition.slice(0, dash), Number(partition.slice(dash + 1))]
}
