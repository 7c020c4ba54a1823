// Translates the model's requests of idempotent and transactional producers into Kafka's protocol.

import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type {
  ProducerOperations,
  StrictProducerIdentity,
  StrictProducerInstance,
} from "../../../strict/kafka/operations/producers.ts"
import { firstProtocol } from "../../../wire/kafka/apis/transactions.ts"
import { type Api, only } from "../../../wire/kafka/messages.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink, KafkaSendOptions } from "../link.ts"
import { createProduceCalls } from "../logs/produce.ts"
import { newestUsableVersion, topicIdOf } from "../logs/routing.ts"
import { isRetriable, toRejection } from "../refusal.ts"

export type ProducerCalls = KafkaCalls<keyof ProducerOperations>

/**
 * The versions that tell a broker which transaction protocol a producer follows: the `first` one, or that of KIP-890.
 */
function selectVersions(api: Api, { protocol }: StrictProducerInstance): KafkaSendOptions {
  const last = firstProtocol[api] ?? 0
  return protocol === "first" ? { maxVersion: last } : { minVersion: last + 1 }
}

function readIdentity(response: {
  errorCode: number
  producerId: bigint
  producerEpoch: number
}): StrictResponse<StrictProducerIdentity> {
  return toRejection(response.errorCode) ?? { producerId: `${response.producerId}`, epoch: response.producerEpoch }
}

/** Each call sends its request, and keeps nothing. */
export function createProducerRequests(link: KafkaRunLink): ProducerCalls {
  const { constraints } = link.brokers
  const { produce } = createProduceCalls(link)
  const sender = ({ name, producerId, epoch }: StrictProducerInstance) => ({
    transactionalId: link.named(name),
    producerId: BigInt(producerId),
    producerEpoch: epoch,
  })
  const atCoordinator = <Given>(name: string, send: (broker: number) => Promise<StrictResponse<Given>>) =>
    link.atCoordinator("transaction", link.named(name), send) as Promise<StrictResponse<Given>>

  return {
    initProducer({ name, timeout: transactionTimeoutMs = constraints.transactionTimeout }) {
      // A partition expires a producer by the timestamp of its last record. The run's timestamps count from `began`,
      // which is in the past, so the lifetime is shorter by that much.
      link.relyOn(
        "producer.id.expiration.ms",
        link.began - Date.now() + constraints.settings.least("producer.id.expiration.ms"),
      )
      if (name !== undefined) {
        link.require("transactions")
        link.relyOn("transaction.max.timeout.ms", transactionTimeoutMs)
        link.relyOn("transactional.id.expiration.ms")
      }
      const transactionalId = name === undefined ? null : link.named(name)
      const request = { transactionalId, transactionTimeoutMs, producerId: -1n, producerEpoch: -1 }
      const send = async (broker: number) => readIdentity(await link.call(broker, "InitProducerId", request))
      if (name !== undefined) return atCoordinator(name, send)
      // Any broker gives out ids, and each has a block of its own.
      const { ids, first } = link.brokers
      const broker = ids[link.age % ids.length] ?? first
      return link.until(
        () => send(broker),
        (response) => !isRetriable(response),
      )
    },

    produceInTransaction({ by, sequence, ...batch }) {
      const producer = { id: by.producerId, epoch: by.epoch, sequence }
      const write = {
        ...batch,
        acks: "all",
        producer,
        transactionalId: by.name,
        ...selectVersions("Produce", by),
      } as const
      // A leader gives this error if the coordinator is not ready, so that old clients send the batch again too.
      return link.until(
        () => produce(write),
        ({ error }) => error !== "NOT_ENOUGH_REPLICAS",
      )
    },

    addToTransaction: ({ by, partitions }) =>
      atCoordinator(by.name, async (broker) => {
        const request = { ...sender(by), topics: [{ name: link.topic, partitions }] }
        const { resultsByPartition } = only((await link.call(broker, "AddPartitionsToTxn", request)).resultsByTopic)
        return toRejection(...resultsByPartition.slice(0, partitions.length).map((one) => one.partitionErrorCode)) ?? {}
      }),

    addGroup: ({ by, group }) =>
      atCoordinator(by.name, async (broker) => {
        const { errorCode } = await link.call(broker, "AddOffsetsToTxn", { ...sender(by), groupId: link.group(group) })
        return toRejection(errorCode) ?? {}
      }),

    sendOffset({ by, group, partition, offset }) {
      const partitions = [{ partitionIndex: partition, committedOffset: BigInt(offset), committedMetadata: "" }]
      const topics = [{ name: link.topic, topicId: topicIdOf(link) ?? "", partitions }]
      const request = { ...sender(by), groupId: link.group(group), topics }
      const sendOptions = {
        maxVersion: newestUsableVersion(link, "TxnOffsetCommit"),
        ...selectVersions("TxnOffsetCommit", by),
      }
      return link.atCoordinator("group", request.groupId, async (broker): Promise<StrictResponse<object>> => {
        const response = await link.call(broker, "TxnOffsetCommit", request, sendOptions)
        return toRejection(only(only(response.topics).partitions).errorCode) ?? {}
      })
    },

    findEndTxn: async () => ({ listed: link.brokers.offer.versions.EndTxn !== undefined }),

    endTransaction: ({ by, end }) =>
      atCoordinator<Partial<StrictProducerIdentity>>(by.name, async (broker) => {
        const request = { ...sender(by), committed: end === "commit" }
        const response = await link.call(broker, "EndTxn", request, selectVersions("EndTxn", by))
        return by.protocol === "first" ? (toRejection(response.errorCode) ?? {}) : readIdentity(response)
      }),
  }
}
