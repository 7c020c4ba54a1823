// Translates the model's Metadata and ApiVersions requests into Kafka's protocol.

import { isDeepStrictEqual } from "node:util"
import type { StrictResponse } from "../../../strict/core/exchange.ts"
import type { TopicOperations } from "../../../strict/kafka/operations/topics.ts"
import { uuid } from "../../../wire/kafka/fields.ts"
import { type Api, apis, clientId, type KafkaResponses, only } from "../../../wire/kafka/messages.ts"
import { commonVersions } from "../../../wire/kafka/negotiation.ts"
import type { KafkaCalls } from "../calls.ts"
import type { KafkaRunLink, KafkaSendOptions } from "../link.ts"
import { toRejection } from "../refusal.ts"

export type TopicDescription = StrictResponse<TopicOperations["metadata"]["answer"]>

/** An older version of Metadata cannot forbid a broker to create the topic. */
export const withoutCreating = { minVersion: 4 } as const

/** No broker has this version of ApiVersions. */
const futureVersion = 99

/** The name of the run's topic or of another one. A request may create it, so it is removed after the run. */
export function topicName(link: KafkaRunLink, other?: string): string {
  const name = other === undefined ? link.topic : link.named(other)
  link.brokers.created.topics.add(name)
  return name
}

export async function describe(
  link: KafkaRunLink,
  broker: number,
  name: string,
  sendOptions: KafkaSendOptions,
  creates = false,
): Promise<TopicDescription> {
  const response = await link.call(
    broker,
    "Metadata",
    { topics: [{ name }], allowAutoTopicCreation: creates },
    sendOptions,
  )
  return toRejection(response.errorCode) ?? readDescription(link, response)
}

function readDescription({ brokers }: KafkaRunLink, response: KafkaResponses["Metadata"]): TopicDescription {
  const { errorCode, topicId, partitions } = only(response.topics)
  const sorted = partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
  return (
    toRejection(errorCode) ?? {
      partitions: sorted.filter(({ partitionIndex }, at) => partitionIndex === at).length,
      ...(topicId !== uuid.fallback && { topicId }),
      missingBrokers: brokers.ids.filter((id) => !response.brokers.some(({ nodeId }) => nodeId === id)),
      leaders: sorted.map(({ leaderId }) => leaderId),
      placements: sorted.map((one) => ({ leader: one.leaderId, isr: one.isrNodes, replicas: one.replicaNodes })),
    }
  )
}

export function createMetadataCalls(link: KafkaRunLink): KafkaCalls<"metadata" | "apiVersions"> {
  const { ids, first } = link.brokers
  const software = { clientSoftwareName: clientId, clientSoftwareVersion: "1" }
  return {
    metadata: ({ broker, other, mayBeMissing }) =>
      describe(link, ids[broker] ?? first, topicName(link, other), mayBeMissing === true ? withoutCreating : {}),

    async apiVersions({ broker, isTooNew }) {
      // The model's `broker` is an index. With `isTooNew`, the request has a version that the broker must refuse.
      const id = ids[broker] ?? first
      if (isTooNew === true) {
        // A broker may close the connection after its refusal.
        const connection = await link.brokers.connect(id)
        const response = await connection.call("ApiVersions", software, { version: futureVersion })
        connection.close()
        link.via = `ApiVersions v${futureVersion}`
        if (typeof response === "string") throw link.pool.explainNoResponse(connection, link.via)
        return toRejection(response.errorCode) ?? { differing: [] }
      }
      const response = await link.call(id, "ApiVersions", software)
      const { offered } = await link.connection(id)
      const differs = (api: Api): boolean =>
        !isDeepStrictEqual(commonVersions(response, api), commonVersions(offered, api))
      return toRejection(response.errorCode) ?? { differing: (Object.keys(apis) as Api[]).filter(differs) }
    },
  }
}
