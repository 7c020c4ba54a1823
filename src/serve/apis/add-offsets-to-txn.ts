import { offsetsLog } from "../../model/transactions/entries.ts"
import { code, serves } from "../api.ts"
import { askTransaction, senderOf } from "../transactions.ts"

export const serveAddOffsetsToTxn = serves("AddOffsetsToTxn", [0, 4], async (request, at) => {
  const { error } = await askTransaction(at, {
    kind: "AddPartitionsToTxn",
    ...senderOf(request),
    partition: offsetsLog,
  })
  return { errorCode: code(error) }
})
