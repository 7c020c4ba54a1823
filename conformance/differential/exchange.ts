import type { Api, KafkaRequests, KafkaResponses } from "../../tools/wire/kafka/messages.ts"

/** A request that both servers got. */
export interface ComparedExchange<A extends Api = Api> {
  readonly api: A
  readonly version: number
  readonly request: KafkaRequests[A]
  /** Both servers still wait with their response, as they do during a rebalance. */
  isHeld: boolean
  /** Kafka's response. Undefined while it is held, and if Kafka sends none. */
  response?: KafkaResponses[A] | undefined
  differences: readonly ResponseDifference[]
}

export interface ResponseDifference {
  /** Such as `Fetch.responses[orders].partitions[0].errorCode`. */
  readonly path: string
  /** Undefined for an entry that only the other server lists. */
  readonly kafka: unknown
  readonly served: unknown
}
