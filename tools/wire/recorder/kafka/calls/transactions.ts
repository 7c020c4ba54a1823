/**
 * The recorder's requests of a transactional producer. Each function only describes a request: `f` and `seen` are its
 * name and its fields in the history, and `read` picks what the history shows of the response.
 */
import { only } from "../../../kafka/messages.ts"
import { call, splitPartitionName, type TopicPartitionName, uncertainErrorsWithAcksAll } from "./call.ts"
import { commitOffset } from "./groups.ts"
import type { PartitionPosition } from "./logs.ts"

/** One instance of a transactional producer. */
export interface ProducerInstance {
  readonly transactionalId: string
  readonly producerId: bigint
  readonly producerEpoch: number
}

/** JSON has no numbers of 64 bits, so a history has the id as a text. */
function withProducer({
  errorCode,
  producerId,
  producerEpoch,
}: Omit<ProducerInstance, "transactionalId"> & { errorCode: number }) {
  return { errorCode, producer: { id: `${producerId}`, epoch: producerEpoch } }
}

/**
 * The request never contains the producer's current id and epoch. If a fenced producer sends them, it can abort the
 * transaction of its successor.
 */
export function initProducer(transactionalId?: string, transactionTimeoutMs = 60_000) {
  return call({
    f: "init-producer",
    seen: { transactionalId },
    api: "InitProducerId",
    request: { transactionalId: transactionalId ?? null, transactionTimeoutMs },
    read: withProducer,
    uncertain: uncertainErrorsWithAcksAll,
  })
}

export function addPartition(instance: ProducerInstance, partition: TopicPartitionName) {
  const [name, index] = splitPartitionName(partition)
  return call({
    f: "add-partition",
    seen: { partition },
    api: "AddPartitionsToTxn",
    request: { ...instance, topics: [{ name, partitions: [index] }] },
    read: ({ resultsByTopic }) => ({ errorCode: only(only(resultsByTopic).resultsByPartition).partitionErrorCode }),
  })
}

export function addGroup(instance: ProducerInstance, group: string) {
  return call({
    f: "add-group",
    seen: { group },
    api: "AddOffsetsToTxn",
    request: { ...instance, groupId: group },
    read: ({ errorCode }) => ({ errorCode }),
  })
}

export function sendOffset(instance: ProducerInstance, group: string, position: PartitionPosition) {
  const plain = commitOffset(group, position)
  return call({ ...plain, f: "send-offsets", api: "TxnOffsetCommit", request: { ...instance, ...plain.request } })
}

/** With KIP-890, the response has the epoch of the next transaction. */
export function endTransaction(instance: ProducerInstance, end: "commit" | "abort") {
  return call({
    f: end,
    seen: {},
    api: "EndTxn",
    request: { ...instance, committed: end === "commit" },
    read: withProducer,
    uncertain: uncertainErrorsWithAcksAll,
  })
}
