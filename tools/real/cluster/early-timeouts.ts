import type { TopicRequest } from "../../../src/driver/instance/recording.ts"
import type { RequestsByTopic, ResponsesByTopic } from "./requests.ts"
import type { ClusterSnapshot } from "./snapshot.ts"

/**
 * Corrects the responses that timed out only because of our short timeout. With ZooKeeper, a broker delays the response
 * to some admin requests until its own metadata shows the result, which may never happen, so these requests have a
 * short timeout. If the settled cluster shows the result, a client with a longer timeout would have got `NONE`.
 */
export function resolveEarlyTimeouts(
  responses: ResponsesByTopic,
  requests: RequestsByTopic,
  atRest: ClusterSnapshot,
): ResponsesByTopic {
  const resolved = Object.entries(requests).map(([topic, request]) => {
    const wasEarly = responses[topic] === "REQUEST_TIMED_OUT" && isDone(topic, request, atRest)
    return [topic, wasEarly ? "NONE" : responses[topic]]
  })
  return Object.fromEntries(resolved)
}

/** Whether the metadata of the controller's broker shows the result of a request. Always false with KRaft. */
function isDone(
  topic: string,
  request: TopicRequest,
  { topics, brokerMetadata, controller }: ClusterSnapshot,
): boolean {
  const metadata = controller === undefined ? undefined : brokerMetadata.get(controller)
  if (metadata === undefined) return false
  const partitions = metadata.topics.find(({ name }) => name === topic)?.partitions
  const led = partitions?.filter(({ leaderId }) => leaderId >= 0) ?? []
  switch (request.is) {
    case "delete":
      return partitions === undefined
    case "create":
    case "add-partition":
      return led.length === topics.get(topic)?.length
    case "elect-preferred":
    case "elect-unclean":
      return led.some(({ partitionIndex }) => partitionIndex === (request.partition ?? 0))
    default:
      return false
  }
}
