import type { OneLogConfig } from "./config.ts"

/**
 * How the sweep makes a configuration small enough for exhaustive searches. Requests, markers and the coordinator's log
 * take their time. There is one transaction, or two if each can only write one record. `work` has the budgets of the
 * workload, and the added `prompt` values make responses, the partitions' commits and verification happen at once.
 */
export const oneLogSweep = ({ prompt, transactions }: OneLogConfig) => ({
  about: "with one or two transactions",
  work: { transactionsBegun: transactions.recordsPerTransaction > 1 ? 1 : 2 },
  settings: [{ prompt: [...new Set([...prompt, "answers", "partitions", "verification"])].sort() }],
})
