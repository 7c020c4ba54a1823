import { code, serves } from "../api.ts"
import { transactionTimer } from "../timers.ts"
import { askTransaction, identityFields, protocolAt, senderOf } from "../transactions.ts"

export const serveEndTxn = serves("EndTxn", [0, 5], async (request, at) => {
  const sender = senderOf(request)
  const { error, identity } = await askTransaction(at, {
    kind: "EndTxn",
    ...sender,
    result: request.committed ? "commit" : "abort",
    protocol: protocolAt(at, "EndTxn"),
  })
  if (error === null) at.server.timerStarts.delete(transactionTimer(sender.id))
  return { errorCode: code(error), ...(identity && identityFields(identity)) }
})
