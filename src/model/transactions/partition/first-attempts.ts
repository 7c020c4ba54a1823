import type { Draft } from "immer"
import type { BrokerId, PartitionName } from "../../broker/ids.ts"
import type { TransactionRules } from "../config.ts"
import type { ProducerIdAndEpoch, TxnLogRecord, TxnMarker } from "../entries.ts"
import type { TxnProduce } from "../requests.ts"
import type { TransactionalState, TransactionalView } from "../state.ts"
import { keepsGuard } from "./checks.ts"

/*
 * A log takes any sequence number from a producer that it does not know. So if the verification of a first batch fails for a
 * moment, the second batch could overtake it. A leader prevents that by remembering the lowest number that it has seen (KAFKA-14920).
 */

const keyOf = ({ producerId }: ProducerIdAndEpoch, partition: PartitionName): string => `${producerId} ${partition}`

/** VerificationStateEntry.maybeUpdateLowestSequenceAndEpoch. */
export function noteAttempt(
  draft: Draft<TransactionalState>,
  { written, partition, protocol }: TxnProduce,
  broker: BrokerId,
  leaderEpoch: number,
): void {
  const { producerEpoch, sequence } = written
  draft.firstAttempts ??= {}
  const known = draft.firstAttempts[keyOf(written, partition)]
  const isFirst =
    known?.leaderEpoch !== leaderEpoch ||
    producerEpoch > known.written.producerEpoch ||
    (producerEpoch === known.written.producerEpoch && sequence < known.written.sequence)
  if (isFirst) draft.firstAttempts[keyOf(written, partition)] = { broker, leaderEpoch, partition, written, protocol }
}

/** Whether this leader has seen an earlier batch that is not in its log. */
export function overtakes(state: TransactionalView, broker: BrokerId, { written, partition }: TxnProduce): boolean {
  const first = state.firstAttempts?.[keyOf(written, partition)]
  return first?.broker === broker && first.written.sequence < written.sequence
}

/** An attempt is remembered as long as its guard. */
export function forgetAttempts(
  rules: TransactionRules,
  { firstAttempts }: Draft<TransactionalState>,
  appended: TxnLogRecord | TxnMarker,
  partition: PartitionName,
): void {
  const key = keyOf(appended, partition)
  const first = firstAttempts?.[key]
  if (first && !keepsGuard(rules, first, appended.kind === "marker" ? appended : null)) delete firstAttempts[key]
}
