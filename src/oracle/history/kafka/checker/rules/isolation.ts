// The rules about transactions: a read_committed consumer sees no record of an aborted or open transaction, and a
// fenced producer cannot commit.

import { endOf, isAborted, isCommitted, type ObservedRecord, type ObservedTransaction } from "../facts.ts"
import type { KafkaCheckerState, PartitionHistory } from "../partition.ts"
import type { KafkaViolations } from "../violations.ts"

const property = "only-committed-is-visible"

/** read_committed shows only what is committed. So a record that it shows tells the outcome of its transaction. */
export function checkVisible(
  { violations }: KafkaCheckerState,
  { name: part }: PartitionHistory,
  entries: Iterable<ObservedRecord>,
): void {
  for (const { batch, offset, committedRead: by } of entries) {
    const transaction = batch?.transaction
    if (batch === undefined || transaction === undefined || by === undefined) continue
    const { begin, commit, outcome } = transaction
    transaction.shown ??= by
    const isEarly = commit !== undefined && endOf(by) < commit[0]
    if (isAborted(transaction))
      violations.add({ property, anomaly: "G1a", part, offset, matters: [begin, batch.place, outcome?.by, by] })
    else if (isEarly)
      violations.add({ property, anomaly: "precommitted-read", part, offset, matters: [begin, batch.place, by] })
    else transaction.outcome ??= { is: "visible", by }
  }
}

/** A producer whose successor is initialised cannot commit anything. */
export function checkFencing(violations: KafkaViolations, transactions: readonly ObservedTransaction[]): void {
  for (const transaction of transactions) {
    const { instance, successor, written, commit, outcome } = transaction
    if (successor === undefined || written === undefined || !isCommitted(transaction)) continue
    const matters = [instance?.by, written, successor.by, commit, outcome?.by]
    violations.add({ property: "successors-fence", part: successor.id, matters, allowed: "PRODUCER_FENCED" })
  }
}
