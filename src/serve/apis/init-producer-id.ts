import { code, serves } from "../api.ts"
import { askTransaction, senderOf } from "../coordinators.ts"
import { transactionTimer } from "../timers.ts"

export const serveInitProducerId = serves("InitProducerId", [0, 5], async (request, at) => {
  const { transactionalId, transactionTimeoutMs, producerId, producerEpoch } = request
  const { server } = at
  if ((producerId === -1n) !== (producerEpoch === -1)) return { errorCode: code("INVALID_REQUEST") }
  if (transactionalId === null) {
    const { issued } = server.driver.open.state
    issued.producerIds += 1
    return { producerId: BigInt(issued.producerIds), producerEpoch: 0 }
  }
  if (
    transactionalId !== "" &&
    (transactionTimeoutMs <= 0 || transactionTimeoutMs > server.number("transaction.max.timeout.ms"))
  )
    return { errorCode: code("INVALID_TRANSACTION_TIMEOUT") }
  const sender = senderOf({ ...request, transactionalId })
  const { error, identity } = await askTransaction(at, {
    kind: "InitProducerId",
    ...sender,
    ...(producerEpoch === -1 && { identity: null }),
  })
  if (identity === undefined) return { errorCode: code(error) }
  server.transactionTimeouts.set(sender.id, transactionTimeoutMs)
  server.timerStarts.delete(transactionTimer(sender.id))
  return { ...identity, producerId: BigInt(identity.producerId) }
})
