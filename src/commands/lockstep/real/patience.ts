import type { Request } from "../recording/tape.ts"
import type { Sight } from "./look.ts"
import type { Answers, Requests } from "./requests.ts"

/**
 * With ZooKeeper, a broker holds some responses back until its own metadata shows the result, which may never happen. So those
 * requests have a short timeout. If the result is there at rest, a patient client would have got `NONE`.
 */
export function withPatience(answers: Answers, requests: Requests, atRest: Sight): Answers {
  const patient = Object.entries(requests).map(([topic, request]) => {
    const wasEarly = answers[topic] === "REQUEST_TIMED_OUT" && isDone(topic, request, atRest)
    return [topic, wasEarly ? "NONE" : answers[topic]]
  })
  return Object.fromEntries(patient)
}

function isDone(topic: string, request: Request, { topics, told, controller }: Sight): boolean {
  const metadata = controller === undefined ? undefined : told.get(controller)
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
