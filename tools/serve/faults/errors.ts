// Builds the response for a request that a trigger fails with a chosen error.

import { formatSuggestion } from "../../../src/support/nearest.ts"
import type { MessageStruct } from "../../wire/kafka/codec.ts"
import { buildErrorResponse } from "../../wire/kafka/error-response.ts"
import { errorCode, errorNames } from "../../wire/kafka/errors.ts"
import type { ReceivedRequest } from "../../wire/kafka/server-side.ts"
import { type BrokerRequestContext, liveBrokers } from "../api.ts"
import { topicsAt } from "../topic-index.ts"
import { refuse } from "../usage.ts"

/**
 * The code of an error that a user has chosen. A number need not be one of Kafka's, since clients must cope with new
 * ones.
 */
export function parseErrorCode(given: string | number): number {
  const name = errorNames.find((one) => one === `${given}`.toUpperCase())
  const code = name ? errorCode(name) : Number(given)
  if (Number.isInteger(code) && code !== 0 && Math.abs(code) < 2 ** 15) return code
  const hint = Number.isNaN(code)
    ? formatSuggestion(
        `${given}`,
        errorNames.filter((one) => one !== "NONE"),
      )
    : ""
  return refuse(`expected a Kafka error such as NOT_COORDINATOR or 16, found ${given}${hint}`)
}

/** How a broker reports that a request has failed. Undefined if the response has no place for the error. */
export function buildFailureResponse(
  received: ReceivedRequest,
  context: BrokerRequestContext,
  code: number,
): MessageStruct | "close" | undefined {
  const { api, version, request } = received
  if (api === "Produce" && request.acks === 0) return "close"
  if (api !== "Metadata" && api !== "DescribeTopicPartitions") return buildErrorResponse(received, code)
  const asked = request.topics as readonly MessageStruct[] | null
  const isForAll = asked === null || (version === 0 && asked.length === 0)
  const topics = isForAll
    ? [...topicsAt(context.server, context.broker).byName.keys()].map((name) => ({ name }))
    : asked
  const response = buildErrorResponse({ ...received, request: { topics } }, code)
  // Clients discard metadata without brokers, and would never see the error.
  return (
    response && {
      ...response,
      brokers: liveBrokers(context),
      clusterId: context.server.clusterId,
      controllerId: context.broker,
    }
  )
}
