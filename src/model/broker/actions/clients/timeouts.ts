/**
 * Request timeouts of clients. The model has no clock, so a request times out only if the client cannot reach the
 * broker, or if no response can come any more. After a timeout the client marks its metadata as stale.
 */
import { type Action, action, type Visible } from "../../../../engine/model.ts"
import { linkName, type ProcessName } from "../../../network/state.ts"
import { canReach, closeConnection, isAlive, mayStillBeAcknowledged } from "../../client/connection.ts"
import { endRequest, hasOneRequest, isPipelined, requestsTo } from "../../client/pipeline.ts"
import type { Kafka } from "../../config.ts"
import { brokerProcess, clientProcess } from "../../names.ts"
import type { BrokerId, DataPlane, KafkaClientState, OutstandingRequest, PartitionName } from "../../state.ts"
import { type BrokerAndClient, brokersAndClients, clientsAndPartitions } from "../participants.ts"

/** Identifies the request that times out. It has a partition only if a producer can have one request in flight for each partition. */
interface TimedOut {
  readonly client: number
  readonly partition?: PartitionName
  readonly role: "producer" | "consumer"
}

/** A client gives up on a request that can get no response. It then requests metadata. */
export const timeoutActions = (kafka: Kafka): Action<DataPlane>[] => [
  requestTimesOut(kafka),
  ...(isPipelined(kafka) ? [connectionTimesOut(kafka)] : []),
]

/** One request times out. */
const requestTimesOut = (kafka: Kafka): Action<DataPlane> =>
  action<DataPlane, TimedOut>("RequestTimesOut", {
    kind: "protocol",
    cites: ["kafka.produce-timeout"],
    choices: [
      ...kafka.clients.flatMap((client) => (["producer", "consumer"] as const).map((role) => ({ client, role }))),
      ...(hasOneRequest(kafka) ? [] : clientsAndPartitions(kafka)).map(
        (one) => ({ ...one, role: "producer" }) as const,
      ),
    ],
    guard(state, choice) {
      const name = clientProcess(choice.client)
      const client = state.clients[name]
      const request = client && requestOf(kafka, client, choice)
      if (request == null) return false
      if (!canReach(state, name, request.broker)) return true
      return isQuiet(state, name, request.broker) && !mayStillBeAcknowledged(kafka, state, request)
    },
    effect(draft, choice) {
      const name = clientProcess(choice.client)
      const client = draft.clients[name]
      const request = client && requestOf(kafka, client, choice)
      if (!client || request == null) return
      client.stale = true
      if (request.kind === "Fetch") delete client.preferred[request.partition]
      if (request.kind === "Produce") {
        // A record that is kept as a batch will be sent again. Closing the connection drops a late response to this
        // attempt.
        const isRetried = client.pipeline.batches.some(({ value }) => value === request.value)
        if (isRetried) closeConnection(draft, name, request.broker)
        endRequest(kafka, client.pipeline, request.value)
      } else client.outstanding[choice.role] = null
    },
  })

/** The request that a choice names. With `pipelining`, produce requests time out only with their connection. */
function requestOf(
  kafka: Kafka,
  client: KafkaClientState,
  { role, partition }: TimedOut,
): OutstandingRequest | null | undefined {
  if (partition !== undefined)
    return isPipelined(kafka) ? null : client.pipeline.requests.find((request) => request.partition === partition)
  return client.outstanding[role] ?? (role === "producer" && hasOneRequest(kafka) ? client.pipeline.requests[0] : null)
}

/** Whether no message is on its way between a client and a broker. */
const isQuiet = ({ clientChannels }: Visible<DataPlane>, name: ProcessName, broker: BrokerId): boolean =>
  !clientChannels[linkName(name, brokerProcess(broker))]?.length &&
  !clientChannels[linkName(brokerProcess(broker), name)]?.length

/** The oldest request of a connection times out, and all later ones fail with it (NetworkClient.cancelInFlightRequests). */
const connectionTimesOut = (kafka: Kafka): Action<DataPlane> =>
  action<DataPlane, BrokerAndClient>("ConnectionTimesOut", {
    kind: "protocol",
    cites: ["kafka.produce-timeout"],
    choices: brokersAndClients(kafka),
    guard(state, { broker, client }) {
      const name = clientProcess(client)
      const producer = state.clients[name]
      const oldest = producer && requestsTo(producer.pipeline, broker)[0]
      return oldest !== undefined && !(canReach(state, name, broker) && isAlive(kafka, state, name, oldest))
    },
    effect(draft, { broker, client }) {
      const name = clientProcess(client)
      const producer = draft.clients[name]
      if (!producer) return
      for (const { value } of requestsTo(producer.pipeline, broker)) endRequest(kafka, producer.pipeline, value)
      producer.stale = true
      closeConnection(draft, name, broker)
      // The broker may still append the records that are in flight, but it sends no response to an abandoned request.
      for (const message of draft.clientChannels[linkName(name, brokerProcess(broker))] ?? [])
        if (message.kind === "Produce") message.isAbandoned = true
    },
  })
