import { offsetsLog } from "../../../src/model/transactions/entries.ts"
import { defineApi, toErrorCode } from "../api.ts"
import { callTransactionCoordinator, senderOf } from "../transactions.ts"

export const serveAddOffsetsToTxn = defineApi("AddOffsetsToTxn", [0, 4], async (request, context) => {
  const { error } = await callTransactionCoordinator(context, {
    kind: "AddPartitionsToTxn",
    ...senderOf(request),
    partition: offsetsLog,
  })
  return { errorCode: toErrorCode(error) }
})
