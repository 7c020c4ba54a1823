import { type Action, action } from "../../../../engine/model.ts"
import { send } from "../../../network/channels.ts"
import { canReach } from "../../client/connection.ts"
import { buildMetadataResponse, knowsBroker, needsMetadata, updateMetadata } from "../../client/metadata.ts"
import { hasOneRequest } from "../../client/pipeline.ts"
import type { Kafka } from "../../config.ts"
import { brokerProcess, clientProcess } from "../../names.ts"
import type { DataPlane } from "../../state.ts"
import { type BrokerAndClient, brokersAndClients } from "../participants.ts"
import { handleRequest, handleResponse } from "./channels.ts"

/**
 * Bootstrap and refresh: any broker responds with all brokers and the leader of every partition, as far as it knows
 * them.
 */
export function metadataActions(kafka: Kafka): Action<DataPlane>[] {
  const requestMetadata = action<DataPlane, BrokerAndClient>("RequestMetadata", {
    kind: "protocol",
    cites: [
      "kafka.bootstrap",
      "kafka.stale-metadata",
      "kafka.metadata-recovery",
      "kafka.unavailable-leader",
      "kafka.unknown-follower",
    ],
    choices: brokersAndClients(kafka),
    guard(state, { broker, client: id }) {
      const name = clientProcess(id)
      const client = state.clients[name]
      // A client's one metadata request is kept in `outstanding.producer`. With `produceRequests: 1`, it also waits
      // until no produce request is in flight.
      if (!client || client.outstanding.producer !== null) return false
      if (hasOneRequest(kafka) && client.pipeline.requests.length > 0) return false
      if (!canReach(state, name, broker) || !knowsBroker(kafka, client.metadata, broker)) return false
      return needsMetadata(kafka, state, name, broker)
    },
    effect(draft, { broker, client: id }) {
      const client = draft.clients[clientProcess(id)]
      if (!client) return
      client.outstanding.producer = { kind: "Metadata", broker }
      send(draft.clientChannels, clientProcess(id), brokerProcess(broker), { kind: "Metadata" })
    },
  })

  const handleMetadata = handleRequest(
    kafka,
    "HandleMetadata",
    "Metadata",
    ["kafka.bootstrap", "kafka.update-metadata", "kafka.auto-creation"],
    (draft, { broker }) => ({
      kind: "MetadataResponse",
      metadata: buildMetadataResponse(kafka, draft.metadata[broker] ?? { brokers: [], partitions: {} }),
    }),
  )

  const handleMetadataResponse = handleResponse(
    kafka,
    "HandleMetadataResponse",
    "MetadataResponse",
    [
      "kafka.bootstrap",
      "kafka.metadata-epoch",
      "kafka.last-seen-epoch",
      "kafka.client-topic-ids",
      "kafka.unlisted-leader",
    ],
    (_draft, _pair, response, client) => {
      client.outstanding.producer = null
      client.stale = false
      updateMetadata(kafka, client, response.metadata)
    },
  )

  return [requestMetadata, handleMetadata, handleMetadataResponse]
}
