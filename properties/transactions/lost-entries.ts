import type { Where } from "../../src/engine/index.ts"
import type { AffectedRecord } from "../../src/model/broker/history.ts"
import type { TransactionalId, TxnLogContent } from "../../src/model/transactions/entries.ts"
import type { TransactionalState } from "../../src/model/transactions/state.ts"
import { idOf, type TransactionSetup } from "../../src/model/transactions/transactions.ts"

/** The properties that hold for each transactional id on its own. In the others, one id's hanging transaction can hold up all. */
const holdPerId = [
  "one-outcome",
  "only-committed-is-visible",
  "commits-survive",
  "decisions-stand",
  "open-transactions-are-listed",
  "successors-fence",
  "the-fenced-do-no-harm",
]

/** Whether a violation is about a transactional id that has lost no entry, so that no lost disk explains it. */
export function concernsOtherId(
  transactions: TransactionSetup,
  state: TransactionalState,
  property: string,
  { id, producer, transaction }: Where,
  lost: readonly AffectedRecord[],
): boolean {
  if (!holdPerId.includes(property)) return false
  const owner = (producer as number | undefined) ?? state.history.begun[transaction as number]?.producer
  const concerned = id ?? (owner === undefined ? undefined : idOf(transactions, owner))
  const ownersOf = ({ written }: AffectedRecord) => listOwners(transactions, state, written?.content as TxnLogContent)
  return concerned !== undefined && !lost.flatMap(ownersOf).includes(concerned as TransactionalId)
}

/** The transactional id of an entry. If that is unknown, as for an entry of the consumer group, all ids depend on it. */
function listOwners(
  transactions: TransactionSetup,
  { history }: TransactionalState,
  content: TxnLogContent,
): readonly TransactionalId[] {
  if (content.kind === "state") return [content.id]
  const owners = transactions.producers.filter(
    (producer) =>
      "producerId" in content &&
      history.identities[producer]?.some(({ producerId }) => producerId === content.producerId),
  )
  return owners.length === 0 ? transactions.ids : owners.map((producer) => idOf(transactions, producer))
}
