import type { RealKafkaCluster } from "../../../real-servers/kafka-cluster.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../../../wire/kafka/messages.ts"

/** In milliseconds. Only a server that hangs takes this long, even on a busy machine. */
export const responseTimeoutMs = 60_000

/** Shorter than the client's timeout, so that the broker's REQUEST_TIMED_OUT arrives before the client gives up. */
export const produceTimeoutMs = responseTimeoutMs - 5000

/** Sends one request. Undefined if no response came. */
export function ask<A extends Api>(
  kafka: RealKafkaCluster,
  server: number,
  api: A,
  request: KafkaRequests[A],
  timeout = responseTimeoutMs,
): Promise<KafkaResponses[A] | undefined> {
  return kafka.ask(server, api, request, { timeout, connectTimeout: responseTimeoutMs })
}

/** The types of resources that have settings. */
export const resourceTypes = { topic: 2, broker: 4 } as const
