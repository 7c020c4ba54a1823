import { validateTransactionTimeout } from "../../../src/model/transactions/coordinator/init-producer-id.ts"
import { defineApi, toErrorCode } from "../api.ts"
import { transactionTimer } from "../timers.ts"
import { callTransactionCoordinator, identityFields, senderOf } from "../transactions.ts"

export const serveInitProducerId = defineApi("InitProducerId", [0, 5], async (request, context) => {
  const { transactionalId, transactionTimeoutMs, producerId, producerEpoch } = request
  const { server } = context
  if ((producerId === -1n) !== (producerEpoch === -1) || transactionalId === "")
    return { errorCode: toErrorCode("INVALID_REQUEST") }
  if (transactionalId === null) return identityFields(server.driver.transactions.newIdentity())
  const refusal = validateTransactionTimeout(transactionTimeoutMs, server.number("transaction.max.timeout.ms"))
  if (refusal !== null) return { errorCode: toErrorCode(refusal) }
  const sender = senderOf({ ...request, transactionalId })
  const { error, identity } = await callTransactionCoordinator(context, {
    kind: "InitProducerId",
    ...sender,
    ...(producerEpoch === -1 && { identity: null }),
  })
  if (identity === undefined) return { errorCode: toErrorCode(error) }
  server.transactionTimeouts.set(sender.id, transactionTimeoutMs)
  server.timerStarts.delete(transactionTimer(sender.id))
  return identityFields(identity)
})
