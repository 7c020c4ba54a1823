import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import type { ProcessName } from "../../../network/state.ts"
import { canReach, isAlive, sendProduce, wouldAccept } from "../../client/connection.ts"
import { endRequest, findNextRetry, hasOneRequest, isPipelined, mayFollow, requestsTo } from "../../client/pipeline.ts"
import { addRecord, allowedAcks, completeBatch, prepareRetry } from "../../client/producer.ts"
import type { Kafka } from "../../config.ts"
import type { AcksSetting } from "../../messages.ts"
import { clientProcess } from "../../names.ts"
import { appendAsLeader } from "../../replica/append.ts"
import type { BrokerId, DataPlane, PartitionName, ProducerBatch } from "../../state.ts"
import { type ClientAndPartition, clientsAndPartitions } from "../participants.ts"
import { handleRequest, handleResponse } from "./channels.ts"

/** A producer sends a record to the leader that it knows. The response depends on the record's acks. */
export const produceActions = (kafka: Kafka): Action<DataPlane>[] => [
  produce(kafka),
  handleProduce(kafka),
  handleProduceResponse(kafka),
  retryProduce(kafka),
]

/** A producer sends a new record. Values rise in the order in which records are first sent. */
const produce = (kafka: Kafka): Action<DataPlane> =>
  action<DataPlane, ClientAndPartition & { readonly acks: AcksSetting }>("Produce", {
    kind: "workload",
    spends: "records",
    cites: ["kafka.produce", "kafka.stale-metadata"],
    choices: clientsAndPartitions(kafka).flatMap((choice) =>
      allowedAcks(kafka.behaviour).map((acks) => ({ ...choice, acks })),
    ),
    guard(state, { client, partition }) {
      const name = clientProcess(client)
      const producer = state.clients[name]
      return (
        !!producer && mayFollow(kafka, producer, partition) && findReadyLeader(kafka, state, name, partition) !== null
      )
    },
    effect(draft, { client, partition, acks }) {
      const name = clientProcess(client)
      const producer = draft.clients[name]
      if (!producer) return
      draft.counters.records += 1
      const record = addRecord(kafka, producer, name, { partition, value: draft.counters.records, acks })
      sendProduce(kafka, draft, name, record)
    },
  })

/** A broker appends a record or rejects it. */
const handleProduce = (kafka: Kafka): Action<DataPlane> =>
  handleRequest(
    kafka,
    "HandleProduce",
    "Produce",
    [
      "kafka.produce",
      "kafka.producer-sequence",
      "kafka.snapshot-batches",
      "kafka.first-batch",
      "kafka.sequence-gap",
      "kafka.producer-state",
      "kafka.min-insync-replicas",
      "kafka.min-insync-replicas-limit",
      "kafka.high-watermark",
      "kafka.isr-write-lock",
    ],
    (draft, { broker, client }, request) => {
      const result = appendAsLeader(kafka, draft, broker, clientProcess(client), request)
      const error = typeof result === "number" ? null : result
      const { partition, value, acks } = request
      // With acks=all, the response is sent later, when the high watermark passes the record. An abandoned request gets
      // none, because its producer has closed the connection.
      const waitsForReplicas = acks === "all" && error === null
      return acks === "0" || waitsForReplicas || request.isAbandoned
        ? null
        : { kind: "ProduceResponse", partition, value, error }
    },
  )

/** A producer receives a response. It ignores one to a request that it has given up. */
const handleProduceResponse = (kafka: Kafka): Action<DataPlane> =>
  handleResponse(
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
    (_draft, { broker }, response, producer) => {
      const at = requestsTo(producer.pipeline, broker).findIndex(({ value }) => value === response.value)
      // A pipelined connection that has lost one response delivers no later one.
      if (at === -1 || (at > 0 && isPipelined(kafka))) return
      endRequest(kafka, producer.pipeline, response.value)
      completeBatch(kafka, producer, response)
      if (response.error === "NOT_LEADER") producer.stale = true
    },
  )

/** A producer sends a batch again, to the leader that it knows by now. The choice has a partition if several can wait. */
function retryProduce(kafka: Kafka): Action<DataPlane> {
  const choices = hasOneRequest(kafka) ? kafka.clients.map((client) => ({ client })) : clientsAndPartitions(kafka)
  return action<DataPlane, { readonly client: number; readonly partition?: PartitionName }>("RetryProduce", {
    kind: "protocol",
    cites: ["kafka.produce-retry", "kafka.stale-metadata"],
    choices: kafka.behaviour.producer === "givesUp" ? [] : choices,
    guard(state, { client, partition }) {
      const name = clientProcess(client)
      const producer = state.clients[name]
      const batch = producer && findNextRetry(producer.pipeline, partition)
      if (batch === undefined) return false
      const leader = findReadyLeader(kafka, state, name, batch.partition)
      // A retry that the leader would reject again for its small ISR is left out, so that a run can come to rest.
      return leader !== null && canReach(state, name, leader) && wouldAccept(kafka, state, leader, batch)
    },
    effect(draft, { client, partition }) {
      const name = clientProcess(client)
      const producer = draft.clients[name]
      const batch: Draft<ProducerBatch> | undefined = producer && findNextRetry(producer.pipeline, partition)
      if (!producer || batch === undefined) return
      prepareRetry(kafka, producer, batch)
      sendProduce(kafka, draft, name, batch)
    },
  })
}

/**
 * The leader of a partition, unless the producer waits for metadata. With `pipelining`, the connection to the leader
 * must have room for a request, and must have lost none.
 */
function findReadyLeader(
  kafka: Kafka,
  state: Visible<DataPlane>,
  name: ProcessName,
  partition: PartitionName,
): BrokerId | null {
  const producer = state.clients[name]
  if (!producer || producer.stale || producer.outstanding.producer !== null) return null
  const leader = producer.metadata?.partitions[partition]?.leader ?? null
  if (leader === null || !isPipelined(kafka)) return leader
  const requests = requestsTo(producer.pipeline, leader)
  const hasRoom = requests.length < kafka.behaviour.produceRequests
  return hasRoom && requests.every((request) => isAlive(kafka, state, name, request)) ? leader : null
}
