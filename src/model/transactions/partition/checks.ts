/**
 * A partition leader's checks of a transactional record or marker, as pure functions. `known` is what the log says
 * about the producer id: its epoch, its last batches and whether a transaction is open. The first record of a
 * transaction must have a guard, which shows that the coordinator has verified it and that no marker has ended the
 * transaction since. The small functions at the end select the rules of older releases and of mutants.
 */
import type { ProducerState } from "../../broker/decisions/producer-state.ts"
import { findDuplicateBatch, nextSequence } from "../../broker/decisions/producer-state.ts"
import type { TransactionRules } from "../config.ts"
import type { TxnMarker } from "../entries.ts"
import type { TransactionError, TxnProduce, TxnResponse } from "../requests.ts"
import type { VerificationEntry } from "../state.ts"

/** What a leader does with a record or a marker. */
export type AppendCheck =
  (TxnResponse & { readonly error: TransactionError }) | { readonly duplicateOf: number } | "append"

/** What the check of a sequence number reads of the producer id's verification entry. */
type CheckedEntry = Pick<VerificationEntry, "protocol" | "lowestSequence">

const outOfOrder: AppendCheck = { error: "OUT_OF_ORDER_SEQUENCE_NUMBER" }

const hasOpenTransaction = (
  rules: TransactionRules,
  known: ProducerState<TxnMarker> | null,
  { written }: TxnProduce,
): boolean => known?.isOpen === true && (known.producerEpoch === written.producerEpoch || ignoresEpoch(rules))

export const isFenced = (known: ProducerState<TxnMarker> | null, { written }: TxnProduce): boolean =>
  known !== null && written.producerEpoch < known.producerEpoch

/** Whether a leader asks the coordinator before it checks a record (UnifiedLog.maybeStartTransactionVerification). */
export const needsVerification = (
  rules: TransactionRules,
  known: ProducerState<TxnMarker> | null,
  request: TxnProduce,
): boolean =>
  (!isFenced(known, request) || verifiesOlderEpoch(rules)) &&
  !hasOpenTransaction(rules, known, request) &&
  !skipsVerification(rules, request)

/** The check of a record about which the leader does not ask. An older epoch is rejected before any guard counts. */
export const checkUnverifiedRecord = (
  rules: TransactionRules,
  known: ProducerState<TxnMarker> | null,
  request: TxnProduce,
  entry?: CheckedEntry,
): AppendCheck =>
  isFenced(known, request) && !verifiesOlderEpoch(rules)
    ? { error: "INVALID_PRODUCER_EPOCH", isUnverified: true }
    : checkRecord(rules, known, request, false, entry)

/**
 * Checks a record for a duplicate, its epoch, its guard and its sequence number, in this order
 * (UnifiedLog.analyzeAndValidateProducerState and ProducerAppendInfo.checkSequence).
 */
export function checkRecord(
  rules: TransactionRules,
  known: ProducerState<TxnMarker> | null,
  request: TxnProduce,
  hasGuard: boolean,
  entry?: CheckedEntry,
): AppendCheck {
  if (request.isInvalid) return { error: "INVALID_RECORD" }
  const { sequence, producerEpoch: epoch, kind } = request.written
  const duplicateOf = findDuplicateBatch(known, { epoch, sequence, count: 1 + (request.more?.length ?? 0) })
  // An offset has no sequence number.
  if (duplicateOf !== undefined && kind !== "offset") return { duplicateOf }
  const lacksGuard = !hasOpenTransaction(rules, known, request) && !hasGuard && !ignoresGuard(rules, request)
  if (isFenced(known, request) && !(lacksGuard && checksGuardFirst(rules))) return { error: "INVALID_PRODUCER_EPOCH" }
  if (lacksGuard) return { error: "INVALID_TXN_STATE" }
  if (kind === "offset") return "append"
  // `entry` is what the leader remembers of the producer's records that it has asked the coordinator about. A later
  // batch must not overtake the lowest of them, even if that one's verification has failed.
  if (entry !== undefined && sequence > entry.lowestSequence) return outOfOrder
  const mayStartAnywhere = known === null && (entry?.protocol !== "KIP-890" || acceptsAnyStart(rules))
  const isNext = sequence === nextSequence(known, epoch)
  return isNext || mayStartAnywhere ? "append" : outOfOrder
}

/**
 * A marker of KIP-890 has a higher epoch than the records of its transaction. So one with the epoch of an open
 * transaction is a late copy of the marker before (ProducerAppendInfo.checkProducerEpoch and checkCoordinatorEpoch,
 * KIP-1228). The exception is `maxEpoch`, which no marker can exceed.
 */
export function checkMarker(
  rules: TransactionRules,
  known: ProducerState<TxnMarker> | null,
  marker: TxnMarker,
): AppendCheck {
  if (known === null) return "append"
  const { lastMarker } = known
  if (marker.producerEpoch < known.producerEpoch) return { error: "INVALID_PRODUCER_EPOCH" }
  if (marker.producerEpoch === known.producerEpoch && marker.protocol === "KIP-890") {
    const isLate = known.isOpen && marker.producerEpoch < rules.maxEpoch
    if (isLate ? !appendsLateMarker(rules) : refusesRepeatedMarker(rules)) return { error: "INVALID_PRODUCER_EPOCH" }
  }
  if (lastMarker === null) return "append"
  if (marker.coordinatorEpoch < lastMarker.coordinatorEpoch && !obeysOlderCoordinator(rules))
    return { error: "TRANSACTION_COORDINATOR_FENCED" }
  return isRecognised(marker, lastMarker) ? { duplicateOf: lastMarker.offset } : "append"
}

/** Only with `repeatedMarker: recognised` do markers name their decision. */
const isRecognised = ({ decidedAt, coordinatorEpoch }: TxnMarker, last: TxnMarker): boolean =>
  decidedAt !== undefined && coordinatorEpoch === last.coordinatorEpoch && decidedAt <= (last.decidedAt ?? -1)

/**
 * Whether a leader appends without asking the coordinator (KAFKA-14561). With KIP-890 it must still ask, because that
 * request adds the partition to the transaction.
 */
const skipsVerification = (rules: TransactionRules, request: TxnProduce): boolean =>
  request.protocol === "KIP-98" && isUnverified(rules, request)

/** Whether verification is disabled, or covers only records and not offsets, as before KAFKA-15449. */
const isUnverified = ({ verification }: TransactionRules, { written }: TxnProduce): boolean =>
  verification === "disabled" || (verification === "recordsOnly" && written.kind === "offset")

/** Whether a leader appends a record without a guard, even if a marker came during verification (KAFKA-14884). */
const ignoresGuard = (rules: TransactionRules, request: TxnProduce): boolean =>
  isUnverified(rules, request) || rules.verificationGuard === "none"

/** An older rule: an open transaction of any epoch makes verification unnecessary (KAFKA-14563). */
const ignoresEpoch = (rules: TransactionRules): boolean => rules.epochBeforeVerification === "ignored"

/** An older rule: a record with an outdated epoch goes to verification instead of being rejected (KAFKA-18042). */
const verifiesOlderEpoch = (rules: TransactionRules): boolean => rules.epochBeforeVerification !== "checked"

/** An older rule: a producer that is fenced during verification gets INVALID_TXN_STATE (KAFKA-19690). */
const checksGuardFirst = (rules: TransactionRules): boolean => rules.fencedWhileVerified === "stateError"

/** An older rule: a KIP-890 producer that the log does not know may begin with any sequence number (KAFKA-18202). */
const acceptsAnyStart = (rules: TransactionRules): boolean => rules.firstSequence === "any"

/** An older rule: a late marker with the epoch of an open transaction is appended, and ends it (KAFKA-19446). */
const appendsLateMarker = (rules: TransactionRules): boolean => rules.sameEpochMarker === "appended"

/** A marker with the producer's current epoch is rejected even if no transaction is open (KAFKA-19999). */
const refusesRepeatedMarker = (rules: TransactionRules): boolean => rules.sameEpochMarker === "refused"

/** A mutant: the marker of a replaced coordinator can end a later transaction. */
const obeysOlderCoordinator = (rules: TransactionRules): boolean => rules.olderCoordinator === "obeyed"
