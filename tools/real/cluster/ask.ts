import { AdminClient } from "../../real-servers/admin-client.ts"
import type { RealKafkaCluster } from "../../real-servers/kafka-cluster.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../../wire/kafka/messages.ts"

/** In milliseconds. Only a server that hangs takes this long, even on a busy machine. */
export const responseTimeoutMs = 60_000

/** Shorter than the client's timeout, so that the broker's REQUEST_TIMED_OUT arrives before the client gives up. */
export const produceTimeoutMs = responseTimeoutMs - 5000

/** Sends one request with the long timeouts of a replay, and never retries it. Undefined if no response came. */
export function ask<A extends Api>(
  kafka: RealKafkaCluster,
  server: number,
  api: A,
  request: KafkaRequests[A],
  timeout = responseTimeoutMs,
): Promise<KafkaResponses[A] | undefined> {
  return kafka.ask(server, api, request, { timeout, connectTimeout: responseTimeoutMs })
}

/** An admin client that sends its requests with `ask`. `timeoutMs` limits how long the broker waits for a result. */
export const adminAt = (kafka: RealKafkaCluster, broker: number, timeoutMs?: number): AdminClient =>
  new AdminClient((api, request) => ask(kafka, broker, api, request), timeoutMs)
