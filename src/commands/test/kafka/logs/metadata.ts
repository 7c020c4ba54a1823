import { isDeepStrictEqual } from "node:util"
import type { Answer } from "../../../../oracle/strict/core/exchange.ts"
import type { TopicOperations } from "../../../../oracle/strict/kafka/operations/topics.ts"
import { uuid } from "../../../../wire/kafka/fields.ts"
import { type Answers, type Api, apis, clientId, only } from "../../../../wire/kafka/messages.ts"
import { commonVersions } from "../../../../wire/kafka/negotiation.ts"
import type { Calls } from "../calls.ts"
import type { Link, Sending } from "../link.ts"
import { refusal } from "../refusal.ts"

export type Description = Answer<TopicOperations["metadata"]["answer"]>

/** An older version of Metadata cannot forbid a broker to create the topic. */
export const withoutCreating = { minVersion: 4 } as const

/** No broker has this version of ApiVersions. */
const futureVersion = 99

/** The name of the run's topic or of another one. A request may create it, so it is removed after the run. */
export function topicName(link: Link, other?: string): string {
  const name = other === undefined ? link.topic : link.named(other)
  link.brokers.created.topics.add(name)
  return name
}

export async function describe(
  link: Link,
  broker: number,
  name: string,
  sending: Sending,
  creates = false,
): Promise<Description> {
  const answer = await link.call(broker, "Metadata", { topics: [{ name }], allowAutoTopicCreation: creates }, sending)
  return refusal(answer.errorCode) ?? described(link, answer)
}

function described({ brokers }: Link, answer: Answers["Metadata"]): Description {
  const { errorCode, topicId, partitions } = only(answer.topics)
  const sorted = partitions.toSorted((a, b) => a.partitionIndex - b.partitionIndex)
  return (
    refusal(errorCode) ?? {
      partitions: sorted.filter(({ partitionIndex }, at) => partitionIndex === at).length,
      ...(topicId !== uuid.fallback && { topicId }),
      missingBrokers: brokers.ids.filter((id) => !answer.brokers.some(({ nodeId }) => nodeId === id)),
      leaders: sorted.map(({ leaderId }) => leaderId),
      placements: sorted.map((one) => ({ leader: one.leaderId, isr: one.isrNodes, replicas: one.replicaNodes })),
    }
  )
}

export function metadataCalls(link: Link): Calls<"metadata" | "apiVersions"> {
  const { ids, first } = link.brokers
  const software = { clientSoftwareName: clientId, clientSoftwareVersion: "1" }
  return {
    metadata: ({ broker, other, mayBeMissing }) =>
      describe(link, ids[broker] ?? first, topicName(link, other), mayBeMissing === true ? withoutCreating : {}),

    async apiVersions({ broker, isTooNew }) {
      const id = ids[broker] ?? first
      if (isTooNew === true) {
        // A broker may close the connection after its refusal.
        const connection = await link.brokers.connect(id)
        const answer = await connection.call("ApiVersions", software, { version: futureVersion })
        connection.close()
        link.via = `ApiVersions v${futureVersion}`
        if (typeof answer === "string") throw link.lines.silence(connection, link.via)
        return refusal(answer.errorCode) ?? { differing: [] }
      }
      const answer = await link.call(id, "ApiVersions", software)
      const { offered } = await link.connection(id)
      const differs = (api: Api): boolean =>
        !isDeepStrictEqual(commonVersions(answer, api), commonVersions(offered, api))
      return refusal(answer.errorCode) ?? { differing: (Object.keys(apis) as Api[]).filter(differs) }
    },
  }
}
