import { type Action, action } from "../../../../engine/model.ts"
import { canReach, sendProduce, wouldAccept } from "../../client/connection.ts"
import { allowedAcks, batchFor, handleProduceResult, nextValue, renumberForEpoch } from "../../client/producer.ts"
import { maySendAnother, sendingTo, whileSendingTo } from "../../client/sending.ts"
import type { Kafka } from "../../config.ts"
import type { Acks } from "../../messages.ts"
import { clientProcess } from "../../names.ts"
import { appendAsLeader } from "../../replica/append.ts"
import type { DataPlane } from "../../state.ts"
import { type ClientAndPartition, clientsAndPartitions } from "../participants.ts"
import { handleRequest, handleResponse } from "./channels.ts"

/** A producer sends a record to the leader that it knows. The response depends on the record's acks. */
export function produceActions(kafka: Kafka): Action<DataPlane>[] {
  const { clients } = kafka
  const allAcks = allowedAcks(kafka)
  const retried =
    kafka.behaviour.produceRequests > 1 ? clientsAndPartitions(kafka) : clients.map((client) => ({ client }))

  const produce = action<DataPlane, ClientAndPartition & { readonly acks: Acks }>("Produce", {
    kind: "workload",
    spends: "records",
    cites: ["kafka.produce", "kafka.stale-metadata"],
    choices: clientsAndPartitions(kafka).flatMap((choice) => allAcks.map((acks) => ({ ...choice, acks }))),
    guard(state, { client, partition }) {
      const producer = state.clients[clientProcess(client)]
      if (!producer || producer.stale || producer.outstanding.producer !== null || producer.batch !== null) return false
      if (!maySendAnother(producer, partition, kafka.behaviour.produceRequests)) return false
      return producer.metadata?.partitions[partition]?.leader != null
    },
    effect(draft, { client, partition, acks }) {
      const name = clientProcess(client)
      const producer = draft.clients[name]
      const broker = producer?.metadata?.partitions[partition]?.leader
      if (!producer || broker == null) return
      const value = nextValue(draft)
      whileSendingTo(producer, partition, () => {
        producer.batch = batchFor(kafka, producer, name, { partition, value, acks })
        producer.outstanding.producer = sendProduce(draft, name, broker, producer.batch ?? { partition, value, acks })
      })
    },
  })

  const retryProduce = action<DataPlane, Pick<ClientAndPartition, "client"> & Partial<ClientAndPartition>>(
    "RetryProduce",
    {
      kind: "protocol",
      cites: ["kafka.produce-retry", "kafka.stale-metadata"],
      choices: kafka.behaviour.producer === "givesUp" ? [] : retried,
      guard(state, { client, partition }) {
        const name = clientProcess(client)
        const producer = state.clients[name]
        if (!producer || producer.stale || producer.outstanding.producer !== null) return false
        const { batch, request } = sendingTo(producer, partition)
        if (batch === null || request !== null) return false
        const leader = producer.metadata?.partitions[batch.partition]?.leader
        return leader != null && canReach(state, name, leader) && wouldAccept(kafka, state, leader, batch)
      },
      effect(draft, { client, partition }) {
        const name = clientProcess(client)
        const producer = draft.clients[name]
        if (!producer) return
        whileSendingTo(producer, partition, () => {
          if (kafka.behaviour.epochBump === "allPartitions") renumberForEpoch(producer)
          const { batch, metadata } = producer
          const broker = batch && metadata?.partitions[batch.partition]?.leader
          if (batch && broker != null) producer.outstanding.producer = sendProduce(draft, name, broker, batch)
        })
      },
    },
  )

  const handleProduceResponse = handleResponse(
    kafka,
    "HandleProduceResponse",
    "ProduceResponse",
    [
      "kafka.produce",
      "kafka.produce-retry",
      "kafka.producer-epoch-bump",
      "kafka.unknown-producer",
      "kafka.stale-metadata",
    ],
    (_draft, { broker }, { partition, value, error }, producer) =>
      whileSendingTo(producer, partition, () => {
        const request = producer.outstanding.producer
        if (request?.kind !== "Produce" || request.value !== value) return
        if (producer.batch !== null && request.broker !== broker) return
        producer.outstanding.producer = null
        handleProduceResult(kafka, producer, error)
        if (error === "NOT_LEADER") producer.stale = true
      }),
  )

  return [produce, retryProduce, handleProduce(kafka), handleProduceResponse]
}

/** A broker appends a record or refuses it. */
export const handleProduce = (kafka: Kafka): Action<DataPlane> =>
  handleRequest(
    kafka,
    "HandleProduce",
    "Produce",
    [
      "kafka.produce",
      "kafka.producer-sequence",
      "kafka.producer-state",
      "kafka.min-insync-replicas",
      "kafka.min-insync-replicas-limit",
      "kafka.high-watermark",
      "kafka.isr-write-lock",
    ],
    (draft, { broker, client }, request) => {
      const error = appendAsLeader(kafka, draft, broker, clientProcess(client), request)
      const { partition, value, acks } = request
      const waitsForReplicas = acks === "all" && error === null
      return acks === "0" || waitsForReplicas || request.isAbandoned
        ? null
        : { kind: "ProduceResponse", partition, value, error }
    },
  )
