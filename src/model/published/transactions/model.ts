import type { Model } from "../../../engine/model.ts"
import { clientActions } from "./clients.ts"
import type { TxnConfig } from "./config.ts"
import { txnTimeline } from "./descriptions.ts"
import { logActions } from "./log.ts"
import { requestActions } from "./requests.ts"
import { initialTxnState, type TxnState, txnComponents } from "./state.ts"

/** The published specification of transactions, action by action: 02_AddPartitionsToTxn of Vanlightly/kafka-tlaplus. */
export const publishedTxn = (config: TxnConfig): Model<TxnState> => ({
  name: "kafka/published/transactions",
  initial: initialTxnState(config),
  components: txnComponents,
  actions: [...clientActions(config), ...requestActions(config), ...logActions(config)],
  story: txnTimeline,
})
