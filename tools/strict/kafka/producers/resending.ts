// Retries of an idempotent producer. A batch that is sent again must not be written twice, even if the first attempt
// lost its connection before the response.

import { invariant } from "../../../../src/support/errors.ts"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { anyError, atLeast, errors, FieldMatcher } from "../../core/pattern.ts"
import { describeFetch, toOffsetValues, waits } from "../logs/reading.ts"
import { ask } from "../operations/index.ts"
import type { OffsetValuePairs } from "../operations/logs.ts"
import { newRecords, recordsEnd, type StrictPartition } from "../state.ts"
import { idempotenceRules as rules } from "./idempotence-rules.ts"
import {
  batchesOf,
  fill,
  type IdempotentWriter,
  nextNumbers,
  type OffsetExpectation,
  remember,
  send,
} from "./sequences.ts"

/** A partition keeps this many batches of each producer, because a client may have as many requests under way. */
export const retainedBatches = 5

export const outOfOrder = "OUT_OF_ORDER_SEQUENCE_NUMBER"
const duplicate = "DUPLICATE_SEQUENCE_NUMBER"
const once = rules["resent-batches-are-written-once"]
const acknowledged = rules["resent-batches-are-acknowledged"]
const again = { remark: ", again" }

/** Sends a batch again. `back` is 0 for the last one. */
export function* resend(writer: IdempotentWriter, back: number): ExchangeSteps {
  yield* fill(writer, back + 1)
  const batch = batchesOf(writer).at(-1 - back)
  invariant(batch !== undefined, "a run ends when a batch in sequence is rejected")
  const { offset } = batch
  const end = recordsEnd(writer.partition)
  const isOld = new FieldMatcher(`below ${end}`, offset, (given) => given < end)
  const kept: readonly OffsetExpectation[] = [
    [acknowledged, {}, { error: duplicate }],
    [rules["resent-batches-get-their-offset"], { offset }],
  ]
  // A server that keeps more batches than Kafka may still know that this one is a duplicate.
  const forgotten: OffsetExpectation = [
    rules["wrong-sequences-are-out-of-order"],
    ...errors(outOfOrder, duplicate),
    { offset },
  ]
  const exactly = back < retainedBatches ? kept : [forgotten]
  yield* send(writer, batch, [[once, { offset: isOld }, anyError(outOfOrder)], ...exactly], again)
}

/** Either request may be the one that writes, so only a read shows whether both did. */
export function* cutAndResend(writer: IdempotentWriter, count: number): ExchangeSteps {
  yield* fill(writer, 1)
  const { state, partition } = writer
  const { end } = partition
  const batch = { ...nextNumbers(writer), records: newRecords(state, count) }
  yield* send(writer, batch, [], { remark: ", and drops the connection", isCut: true })
  const expect: readonly OffsetExpectation[] = [
    [acknowledged, { offset: atLeast(recordsEnd(partition), end) }, { error: duplicate }],
    [rules["resent-batches-get-their-offset"], {}],
  ]
  // DUPLICATE_SEQUENCE_NUMBER has no offset, so the batch is then assumed to be at the former end of the log.
  const { error, offset = end } = yield* send(writer, batch, expect, again)
  remember(writer, { ...batch, offset })
  // That error does not say that all replicas have the batch, so reads may lag.
  partition.mayLag ||= error !== undefined
  yield* checkNoDuplicate(partition, end, count)
}

/** Reads the last `count` records, and whatever lies between `from` and them. */
function* checkNoDuplicate({ index, log }: StrictPartition, from: number, count: number): ExchangeSteps {
  const right = toOffsetValues(log.slice(-count))
  const isDuplicate = ([at, text]: OffsetValuePairs[number]): boolean =>
    right.some(([offset, value]) => value === text && offset !== at)
  const description = `with ${right.map(([offset, value]) => `${value} only at offset ${offset}`).join(", ")}`
  const request = { partition: index, offset: from, isolation: "read_uncommitted", wait: waits.forRecords } as const
  yield* ask("fetch", request, {
    says: describeFetch(request),
    expect: [[once, { records: new FieldMatcher(description, right, (records) => !records.some(isDuplicate)) }]],
    // The oracle's log cannot hold a duplicate, so the run ends if there is one.
    writes: true,
  })
}
