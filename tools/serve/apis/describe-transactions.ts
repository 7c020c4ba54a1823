import { defineApi, type ServedErrorName, toErrorCode } from "../api.ts"
import { groupByTopic } from "../consumer-codec.ts"
import { modelId } from "../server.ts"
import { identityFields, startTimeOf } from "../transactions.ts"

export const serveDescribeTransactions = defineApi("DescribeTransactions", [0, 0], (request, { server, broker }) => ({
  transactionStates: request.transactionalIds.map((transactionalId) => {
    const refuse = (error: ServedErrorName) => ({
      transactionalId,
      errorCode: toErrorCode(error),
      producerId: 0n,
      producerEpoch: 0,
    })
    if (transactionalId === "") return refuse("INVALID_REQUEST")
    const coordinator = server.driver.transactionCoordinator(broker)
    const id = modelId(transactionalId)
    const known = coordinator?.ids[id]?.state
    if (known === undefined) return refuse(coordinator ? "TRANSACTIONAL_ID_NOT_FOUND" : "NOT_COORDINATOR")
    return {
      transactionalId,
      transactionState: known.status,
      transactionTimeoutMs: server.transactionTimeouts.get(id) ?? 0,
      transactionStartTimeMs: startTimeOf(server, id, known),
      ...identityFields(known),
      topics: groupByTopic(known.partitions),
    }
  }),
}))
