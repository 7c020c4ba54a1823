import { validateTransactionTimeout } from "../../model/transactions/coordinator/init-producer-id.ts"
import { code, serves } from "../api.ts"
import { transactionTimer } from "../timers.ts"
import { askTransaction, identityFields, senderOf } from "../transactions.ts"

export const serveInitProducerId = serves("InitProducerId", [0, 5], async (request, at) => {
  const { transactionalId, transactionTimeoutMs, producerId, producerEpoch } = request
  const { server } = at
  if ((producerId === -1n) !== (producerEpoch === -1) || transactionalId === "")
    return { errorCode: code("INVALID_REQUEST") }
  if (transactionalId === null) return identityFields(server.driver.transactions.newIdentity())
  const refusal = validateTransactionTimeout(transactionTimeoutMs, server.number("transaction.max.timeout.ms"))
  if (refusal !== null) return { errorCode: code(refusal) }
  const sender = senderOf({ ...request, transactionalId })
  const { error, identity } = await askTransaction(at, {
    kind: "InitProducerId",
    ...sender,
    ...(producerEpoch === -1 && { identity: null }),
  })
  if (identity === undefined) return { errorCode: code(error) }
  server.transactionTimeouts.set(sender.id, transactionTimeoutMs)
  server.timerStarts.delete(transactionTimer(sender.id))
  return identityFields(identity)
})
