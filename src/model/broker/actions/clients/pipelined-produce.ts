import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { linkName, type ProcessName } from "../../../network/state.ts"
import { canReach, closeConnection, isAlive, sendProduce, wouldAccept } from "../../client/connection.ts"
import { changePipeline, completeRequest, endRequest, mayFollow, nextRetry, requestsTo } from "../../client/pipeline.ts"
import { allowedAcks, batchFor, nextValue } from "../../client/producer.ts"
import type { Kafka } from "../../config.ts"
import type { Acks } from "../../messages.ts"
import { brokerProcess, clientProcess } from "../../names.ts"
import type { Batch, BrokerId, DataPlane, PartitionName } from "../../state.ts"
import {
  type BrokerAndClient,
  brokersAndClients,
  type ClientAndPartition,
  clientsAndPartitions,
} from "../participants.ts"
import { handleResponse } from "./channels.ts"
import { handleProduce } from "./produce.ts"

/** A producer that sends the next record of a partition before the last one is answered. */
export function pipelinedProduceActions(kafka: Kafka): Action<DataPlane>[] {
  const produce = action<DataPlane, ClientAndPartition & { readonly acks: Acks }>("Produce", {
    kind: "workload",
    spends: "records",
    cites: ["kafka.produce", "kafka.produce-retry"],
    choices: clientsAndPartitions(kafka).flatMap((choice) => allowedAcks(kafka).map((acks) => ({ ...choice, acks }))),
    guard(state, { client, partition }) {
      const name = clientProcess(client)
      const producer = state.clients[name]
      return !!producer && mayFollow(producer, partition) && readyLeader(kafka, state, name, partition) !== null
    },
    effect(draft, { client, partition, acks }) {
      const name = clientProcess(client)
      const producer = draft.clients[name]
      const broker = producer?.metadata?.partitions[partition]?.leader
      if (!producer || broker == null) return
      const record = { partition, value: nextValue(draft), acks }
      const batch = batchFor(kafka, producer, name, record)
      const request = sendProduce(draft, name, broker, batch ?? record)
      changePipeline(producer, ({ batches, requests }) => {
        if (batch !== null) batches.push(batch)
        if (request !== null) requests.push(request)
      })
    },
  })

  const retryProduce = action<DataPlane, ClientAndPartition>("RetryProduce", {
    kind: "protocol",
    cites: ["kafka.produce-retry", "kafka.stale-metadata"],
    choices: kafka.behaviour.producer === "givesUp" ? [] : clientsAndPartitions(kafka),
    guard(state, { client, partition }) {
      const name = clientProcess(client)
      const producer = state.clients[name]
      const batch = producer && nextRetry(producer, partition)
      if (batch === undefined) return false
      const leader = readyLeader(kafka, state, name, partition)
      return leader !== null && canReach(state, name, leader) && wouldAccept(kafka, state, leader, batch)
    },
    effect(draft, { client, partition }) {
      const name = clientProcess(client)
      const producer = draft.clients[name]
      const broker = producer?.metadata?.partitions[partition]?.leader
      const batch: Draft<Batch> | undefined = producer && nextRetry(producer, partition)
      if (batch === undefined || broker == null) return
      // The next response is about the new number (ProducerBatch.close).
      batch.renumbered = false
      const request = sendProduce(draft, name, broker, batch)
      if (request !== null) producer?.pipeline?.requests.push(request)
    },
  })

  const handleProduceResponse = handleResponse(
    kafka,
    "HandleProduceResponse",
    "ProduceResponse",
    ["kafka.produce", "kafka.produce-retry", "kafka.producer-epoch-bump", "kafka.unknown-producer"],
    (_draft, { broker }, response, producer) => {
      // A connection that has lost one response delivers no later one.
      if (requestsTo(producer, broker)[0]?.value !== response.value) return
      completeRequest(kafka, producer, response)
      if (response.error === "NOT_LEADER") producer.stale = true
    },
  )

  return [produce, retryProduce, handleProduce(kafka), handleProduceResponse, connectionTimesOut(kafka)]
}

/** The oldest request of a connection times out, and all later ones fail with it (NetworkClient.cancelInFlightRequests). */
const connectionTimesOut = (kafka: Kafka): Action<DataPlane> =>
  action<DataPlane, BrokerAndClient>("ConnectionTimesOut", {
    kind: "protocol",
    cites: ["kafka.produce-timeout"],
    choices: brokersAndClients(kafka),
    guard(state, { broker, client }) {
      const name = clientProcess(client)
      const producer = state.clients[name]
      const oldest = producer && requestsTo(producer, broker)[0]
      return oldest !== undefined && !(canReach(state, name, broker) && isAlive(kafka, state, name, oldest))
    },
    effect(draft, { broker, client }) {
      const name = clientProcess(client)
      const producer = draft.clients[name]
      if (!producer) return
      changePipeline(producer, (pipeline) => {
        for (const { value } of requestsTo(producer, broker)) endRequest(pipeline, value)
      })
      producer.stale = true
      closeConnection(draft, name, broker)
      for (const message of draft.clientChannels[linkName(name, brokerProcess(broker))] ?? [])
        if (message.kind === "Produce") message.isAbandoned = true
    },
  })

/** The leader of a partition, if the connection to it has room for a request and has lost none. */
function readyLeader(
  kafka: Kafka,
  state: Visible<DataPlane>,
  name: ProcessName,
  partition: PartitionName,
): BrokerId | null {
  const producer = state.clients[name]
  const leader = producer?.metadata?.partitions[partition]?.leader
  if (!producer || producer.stale || producer.outstanding.producer !== null || leader == null) return null
  const requests = requestsTo(producer, leader)
  const hasRoom = requests.length < kafka.behaviour.produceRequests
  return hasRoom && requests.every((request) => isAlive(kafka, state, name, request)) ? leader : null
}
