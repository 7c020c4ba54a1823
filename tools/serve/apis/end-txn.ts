import { defineApi, toErrorCode } from "../api.ts"
import { transactionTimer } from "../timers.ts"
import { callTransactionCoordinator, identityFields, protocolAt, senderOf } from "../transactions.ts"

export const serveEndTxn = defineApi("EndTxn", [0, 5], async (request, context) => {
  const sender = senderOf(request)
  const { error, identity } = await callTransactionCoordinator(context, {
    kind: "EndTxn",
    ...sender,
    result: request.committed ? "commit" : "abort",
    protocol: protocolAt(context, "EndTxn"),
  })
  if (error === null) context.server.timerStarts.delete(transactionTimer(sender.id))
  return { errorCode: toErrorCode(error), ...(identity && identityFields(identity)) }
})
