import {
  type ApiResponse,
  type BrokerRequestContext,
  defineApi,
  liveBrokers,
  type ServedErrorName,
  toErrorCode,
} from "../api.ts"
import { coordinatorLogs, ensureInternalTopic } from "../automatic-topics.ts"

/** All keys of a type have the same coordinator. */
export const serveFindCoordinator = defineApi("FindCoordinator", [0, 6], ({ keyType, coordinatorKeys }, context) => {
  const found = findCoordinator(context, keyType)
  return { ...found, coordinators: coordinatorKeys.map((key) => ({ key, ...found })) }
})

const none = (error: ServedErrorName): ApiResponse<"FindCoordinator"> => ({
  errorCode: toErrorCode(error),
  nodeId: -1,
  port: -1,
})

/** The request that creates the topic already finds the coordinator. That saves each test a client's retry backoff. */
function findCoordinator(context: BrokerRequestContext, keyType: number): ApiResponse<"FindCoordinator"> {
  const { server, broker } = context
  const kind = (["groups", "transactions"] as const)[keyType]
  // Kafka 3.9 knows the key type of share groups, and has no coordinator for it.
  const isReserved = keyType === 2 && context.version >= 6 && server.plan.settings.release < 400
  if (kind === undefined) return none(isReserved ? "COORDINATOR_NOT_AVAILABLE" : "INVALID_REQUEST")
  if (server.driver.reachesController(broker)) ensureInternalTopic(server, kind)
  const leader = server.driver.metadataAt(broker).partitions[coordinatorLogs[kind]]?.leader
  return liveBrokers(context).find(({ nodeId }) => nodeId === leader) ?? none("COORDINATOR_NOT_AVAILABLE")
}
