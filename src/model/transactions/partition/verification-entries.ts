import type { Draft } from "immer"
import { nextSequence, type ProducerState } from "../../broker/decisions/producer-state.ts"
import type { BrokerId, PartitionName } from "../../broker/ids.ts"
import type { TransactionRules } from "../config.ts"
import type { TxnLogRecord, TxnMarker } from "../entries.ts"
import type { TxnProduce } from "../requests.ts"
import type { TransactionalState, TransactionalView, VerificationEntry } from "../state.ts"

/*
 * A leader has one entry for each producer id that it has asked the coordinator about (VerificationStateEntry). All waiting requests
 * of that producer id share the entry's guard. Only an append removes the entry, so it outlives a verification that has failed.
 *
 * That is on purpose. A log takes any sequence number from a producer that it does not know. So without the entry, a second batch
 * could overtake a first one whose verification has failed for a moment (KAFKA-14920).
 */

/** One producer id at the leader of one partition. */
export interface EntryPlace {
  readonly broker: BrokerId
  readonly partition: PartitionName
  readonly producerId: number
}

const keyOf = ({ broker, partition, producerId }: EntryPlace): string => `${broker}/${partition}/${producerId}`

export const findEntry = (state: TransactionalView, place: EntryPlace): VerificationEntry | undefined =>
  state.verifications[keyOf(place)]

export function removeEntry(draft: Draft<TransactionalState>, place: EntryPlace): void {
  delete draft.verifications[keyOf(place)]
}

/** A leader begins to verify a record (ProducerStateManager.maybeCreateVerificationStateEntry). */
export function noteVerification(
  rules: TransactionRules,
  draft: Draft<TransactionalState>,
  { broker, leaderEpoch }: Pick<VerificationEntry, "broker" | "leaderEpoch">,
  { written, partition, protocol }: TxnProduce,
  known: ProducerState<TxnMarker> | null,
): void {
  const { producerId, producerEpoch } = written
  const key = keyOf({ broker, partition, producerId })
  const sequence = findSequenceToRemember(rules, written, known)
  const entry = draft.verifications[key]
  if (entry === undefined)
    draft.verifications[key] = { broker, leaderEpoch, partition, protocol, producerEpoch, lowestSequence: sequence }
  else if (producerEpoch > entry.producerEpoch) {
    entry.producerEpoch = producerEpoch
    entry.lowestSequence = sequence
    if (entry.protocol !== protocol && followsHighestEpoch(rules)) entry.protocol = protocol
  } else if (producerEpoch === entry.producerEpoch && sequence < entry.lowestSequence) entry.lowestSequence = sequence
}

/** A record or marker removes the entry of its producer id, except the marker of KIP-890 that has begun the entry's epoch. */
export const keepsEntry = (
  rules: TransactionRules,
  { protocol, producerEpoch }: Pick<VerificationEntry, "protocol" | "producerEpoch">,
  appended: TxnLogRecord | TxnMarker,
): boolean =>
  protocol === "KIP-890" &&
  appended.kind === "marker" &&
  appended.producerEpoch === producerEpoch &&
  !removesEveryGuard(rules)

/** The fix of `stale-sequence`: a batch that the log already has cannot be overtaken. */
function findSequenceToRemember(
  rules: TransactionRules,
  { sequence, producerEpoch }: TxnLogRecord,
  known: ProducerState<TxnMarker> | null,
): number {
  const next = nextSequence(known, producerEpoch)
  return sequence < next && rules.verifiedSequence === "ofNewBatches" ? next : sequence
}

/** The fix of `inherited-guard`: a request with a higher epoch also replaces the entry's protocol. */
const followsHighestEpoch = (rules: TransactionRules): boolean => rules.verifiedProtocol === "ofHighestEpoch"

/** Any marker removes the guard, even the one that has begun the record's own epoch (KAFKA-18575). */
const removesEveryGuard = (rules: TransactionRules): boolean => rules.verificationGuard === "removedByAnyMarker"
