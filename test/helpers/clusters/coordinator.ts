import { transactionsSection } from "../../../src/model/transactions/config.ts"
import type { TxnDecision, TxnDecisionContext } from "../../../src/model/transactions/coordinator/decision.ts"
import type { TransactionMetadata, TxnStatus } from "../../../src/model/transactions/entries.ts"

/** For tests: what a coordinator knows of an id with producer id 1 and epoch 5. The next producer id is 9. */
export function newCoordinatorContext(
  status: TxnStatus,
  change: Partial<TransactionMetadata> = {},
  rules: object = {},
): TxnDecisionContext {
  const state: TransactionMetadata = {
    producerId: 1,
    producerEpoch: 5,
    status,
    partitions: status === "Ongoing" || status.startsWith("Prepare") ? ["orders-0"] : [],
    protocol: "KIP-890",
    previousId: null,
    nextId: null,
    lastEpoch: null,
    ...change,
  }
  const parsed = transactionsSection.parse(rules)
  return { rules: parsed, protocol: parsed.version, known: { state, pending: null }, freshId: 9 }
}

/** The same while a write is pending. */
export const whileWriting = ({ known, ...context }: TxnDecisionContext): TxnDecisionContext => ({
  ...context,
  known: known && { ...known, pending: { next: known.state, offset: 0, call: null, answer: { error: null } } },
})

/** A decision in a few words, such as `PrepareCommit 1/6, ok 1/6`: the state that it writes, and its answer. */
export function decisionText({ write, answer: { error, identity } }: TxnDecision): string {
  const answer = error ?? (identity ? `ok ${identity.producerId}/${identity.producerEpoch}` : "ok")
  return write ? `${write.status} ${write.producerId}/${write.producerEpoch}, ${answer}` : answer
}
