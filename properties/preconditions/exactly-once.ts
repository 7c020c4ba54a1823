import type { ExactlyOnceConfig } from "../../src/model/groups/exactly-once/config.ts"
import { definePrecondition, type Preconditions } from "./precondition.ts"

/** Whether two independent instances share the input, and a pause can move a partition between them. */
function hasHandover({ consumers, budgets }: ExactlyOnceConfig): boolean {
  const independent = Object.values(consumers).filter(
    (one) => one.starts === "first" && (one.topics ?? one.transactionalId ?? one.instanceId) === undefined,
  )
  return independent.length > 1 && budgets.records > 0 && budgets.consumerPauses > 0
}

export const exactlyOncePreconditions: Preconditions<ExactlyOnceConfig> = {
  "two-instances-process-a-partition": definePrecondition(
    "two instances, two records, and a pause",
    (config) => hasHandover(config) && config.budgets.records > 1,
  ),
  "the-group-fences-a-transaction": definePrecondition(
    "two instances, a record, a pause, and KIP-447",
    (config) => hasHandover(config) && config.transactions.txnOffsetCommit === "namesMember",
  ),
  "a-new-owner-waits-for-a-transaction": definePrecondition(
    "two instances, a record, a pause, and KIP-447",
    (config) => hasHandover(config) && config.transactions.pendingOffsets === "awaited",
  ),
  "an-aborted-input-is-processed-again": definePrecondition(
    "a record, and an application that aborts and rewinds",
    ({ budgets, transactions }) =>
      budgets.records > 0 && budgets.applicationAborts > 0 && transactions.afterAbort === "rewinds",
  ),
}
