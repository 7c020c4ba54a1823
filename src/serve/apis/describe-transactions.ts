import { code, serves } from "../api.ts"
import { byTopic } from "../consumer-codec.ts"
import { modelId } from "../server.ts"

export const serveDescribeTransactions = serves("DescribeTransactions", [0, 0], (request, { server, broker }) => ({
  transactionStates: request.transactionalIds.map((transactionalId) => {
    const [coordinator, id] = [server.driver.open.state.coordinators[broker], modelId(transactionalId)]
    const known = coordinator?.ids[id]?.state
    if (known === undefined)
      return { transactionalId, errorCode: code(coordinator ? "TRANSACTIONAL_ID_NOT_FOUND" : "NOT_COORDINATOR") }
    return {
      transactionalId,
      transactionState: known.status,
      transactionTimeoutMs: server.transactionTimeouts.get(id) ?? 0,
      transactionStartTimeMs: -1,
      producerId: BigInt(known.producerId),
      producerEpoch: known.producerEpoch,
      topics: byTopic(known.partitions),
    }
  }),
}))
