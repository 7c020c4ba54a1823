import type { Answer } from "../../../../oracle/strict/core/exchange.ts"
import type { Identity, Instance, ProducerOperations } from "../../../../oracle/strict/kafka/operations/producers.ts"
import { firstProtocol } from "../../../../wire/kafka/apis/transactions.ts"
import { type Api, only } from "../../../../wire/kafka/messages.ts"
import type { Calls } from "../calls.ts"
import type { Link, Sending } from "../link.ts"
import { produceCalls } from "../logs/produce.ts"
import { newestFor, topicIdOf } from "../logs/routing.ts"
import { isNotYet, refusal } from "../refusal.ts"

export type ProducerCalls = Calls<keyof ProducerOperations>

/** The versions that tell a broker which protocol a producer follows. */
function versionsOf(api: Api, { protocol }: Instance): Sending {
  const last = firstProtocol[api] ?? 0
  return protocol === "first" ? { maxVersion: last } : { minVersion: last + 1 }
}

function identityIn(answer: { errorCode: number; producerId: bigint; producerEpoch: number }): Answer<Identity> {
  return refusal(answer.errorCode) ?? { producerId: `${answer.producerId}`, epoch: answer.producerEpoch }
}

/** Each call sends its request, and keeps nothing. */
export function producerRequests(link: Link): ProducerCalls {
  const { terms } = link.brokers
  const { produce } = produceCalls(link)
  const sender = ({ name, producerId, epoch }: Instance) => ({
    transactionalId: link.named(name),
    producerId: BigInt(producerId),
    producerEpoch: epoch,
  })
  const atCoordinator = <Given>(name: string, send: (broker: number) => Promise<Answer<Given>>) =>
    link.atCoordinator("transaction", link.named(name), send) as Promise<Answer<Given>>

  return {
    initProducer({ name, timeout: transactionTimeoutMs = terms.transactionTimeout }) {
      // A partition dates a producer by the time of its last record.
      link.relyOn(
        "producer.id.expiration.ms",
        link.began - Date.now() + terms.settings.least("producer.id.expiration.ms"),
      )
      if (name !== undefined) {
        link.require("transactions")
        link.relyOn("transaction.max.timeout.ms", transactionTimeoutMs)
        link.relyOn("transactional.id.expiration.ms")
      }
      const transactionalId = name === undefined ? null : link.named(name)
      const request = { transactionalId, transactionTimeoutMs, producerId: -1n, producerEpoch: -1 }
      const send = async (broker: number) => identityIn(await link.call(broker, "InitProducerId", request))
      if (name !== undefined) return atCoordinator(name, send)
      // Any broker gives out ids, and each has a block of its own.
      const { ids, first } = link.brokers
      const broker = ids[link.age % ids.length] ?? first
      return link.until(
        () => send(broker),
        (answer) => !isNotYet(answer),
      )
    },

    produceInTransaction({ by, sequence, ...batch }) {
      const producer = { id: by.producerId, epoch: by.epoch, sequence }
      const write = { ...batch, acks: "all", producer, transactionalId: by.name, ...versionsOf("Produce", by) } as const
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
        return refusal(...resultsByPartition.slice(0, partitions.length).map((one) => one.partitionErrorCode)) ?? {}
      }),

    addGroup: ({ by, group }) =>
      atCoordinator(by.name, async (broker) => {
        const { errorCode } = await link.call(broker, "AddOffsetsToTxn", { ...sender(by), groupId: link.group(group) })
        return refusal(errorCode) ?? {}
      }),

    sendOffset({ by, group, partition, offset }) {
      const partitions = [{ partitionIndex: partition, committedOffset: BigInt(offset), committedMetadata: "" }]
      const topics = [{ name: link.topic, topicId: topicIdOf(link) ?? "", partitions }]
      const request = { ...sender(by), groupId: link.group(group), topics }
      const sending = { maxVersion: newestFor(link, "TxnOffsetCommit"), ...versionsOf("TxnOffsetCommit", by) }
      return link.atCoordinator("group", request.groupId, async (broker): Promise<Answer<object>> => {
        const answer = await link.call(broker, "TxnOffsetCommit", request, sending)
        return refusal(only(only(answer.topics).partitions).errorCode) ?? {}
      })
    },

    findEndTxn: async () => ({ listed: link.brokers.offer.versions.EndTxn !== undefined }),

    endTransaction: ({ by, end }) =>
      atCoordinator<Partial<Identity>>(by.name, async (broker) => {
        const request = { ...sender(by), committed: end === "commit" }
        const answer = await link.call(broker, "EndTxn", request, versionsOf("EndTxn", by))
        return by.protocol === "first" ? (refusal(answer.errorCode) ?? {}) : identityIn(answer)
      }),
  }
}
