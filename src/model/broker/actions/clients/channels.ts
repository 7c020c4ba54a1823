import type { Draft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import { peekMessage, receive, send } from "../../../network/channels.ts"
import { isMuted } from "../../client/connection.ts"
import { isPipelined } from "../../client/pipeline.ts"
import type { Kafka } from "../../config.ts"
import { isServing } from "../../liveness.ts"
import type { ClientMessage } from "../../messages.ts"
import { brokerProcess, clientProcess } from "../../names.ts"
import type { DataPlane, KafkaClientState } from "../../state.ts"
import { type BrokerAndClient, brokersAndClients } from "../participants.ts"

type Message<K extends ClientMessage["kind"]> = Extract<ClientMessage, { kind: K }>

/**
 * The action in which a broker handles one kind of request. `respond` returns the response, or null if none is sent now.
 */
export const handleRequest = <K extends ClientMessage["kind"]>(
  kafka: Kafka,
  name: string,
  kind: K,
  cites: readonly string[],
  respond: (draft: Draft<DataPlane>, pair: BrokerAndClient, request: Message<K>) => ClientMessage | null,
): Action<DataPlane> =>
  action<DataPlane, BrokerAndClient>(name, {
    kind: "protocol",
    cites,
    choices: brokersAndClients(kafka),
    guard(state, { broker, client }) {
      const request = peekMessage(state.clientChannels, state.links, clientProcess(client), brokerProcess(broker))
      if (request?.kind !== kind || !isServing(state, broker)) return false
      // A pipelined request waits until the broker has responded to the previous one on its connection.
      if (kind === "Produce" && isPipelined(kafka) && isMuted(kafka, state, clientProcess(client), broker)) return false
      // In old releases a leader serves no client of a partition while it writes that partition's ISR to ZooKeeper.
      return !("partition" in request) || kafka.storedIsr.isWaiting?.(kafka, state, broker, request.partition) !== true
    },
    effect(draft, pair) {
      const from = clientProcess(pair.client)
      const to = brokerProcess(pair.broker)
      const request = receive(draft.clientChannels, from, to) as Message<K>
      const response = respond(draft, pair, request)
      if (response !== null) send(draft.clientChannels, to, from, response as Draft<ClientMessage>)
    },
  })

/** The action in which a client handles one kind of response. */
export const handleResponse = <K extends ClientMessage["kind"]>(
  kafka: Kafka,
  name: string,
  kind: K,
  cites: readonly string[],
  handle: (
    draft: Draft<DataPlane>,
    pair: BrokerAndClient,
    response: Message<K>,
    client: Draft<KafkaClientState>,
  ) => void,
): Action<DataPlane> =>
  action<DataPlane, BrokerAndClient>(name, {
    kind: "protocol",
    cites,
    choices: brokersAndClients(kafka),
    guard: (state, { broker, client }) =>
      peekMessage(state.clientChannels, state.links, brokerProcess(broker), clientProcess(client))?.kind === kind,
    effect(draft, pair) {
      const process = clientProcess(pair.client)
      const response = receive(draft.clientChannels, brokerProcess(pair.broker), process) as Message<K>
      const client = draft.clients[process]
      if (client) handle(draft, pair, response, client)
    },
  })
