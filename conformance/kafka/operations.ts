import { pairOperations, succeeded } from "../../tools/test/concurrent/operations.ts"
import {
  type KafkaLine,
  listReadPartitions,
  listTransactionOperations,
  listWrites,
  type RecordedKafkaOperation,
} from "../../tools/test/kafka/concurrent/counts.ts"

export const valuesOf = ({ value, values = [] }: KafkaLine): readonly string[] =>
  value === undefined ? values : [value]

/** The last operation of the same producer with the same values, if this one sends a batch again. */
function findEarlierSend({ request, previous }: RecordedKafkaOperation): RecordedKafkaOperation | undefined {
  if (request.process !== "idempotent" || request.f !== "produce") return undefined
  let one = previous
  while (one !== undefined && valuesOf(one.request)[0] !== valuesOf(request)[0]) one = one.previous
  return one
}

/** What a history must show, so that its verdict says something about it. */
const kinds: { readonly [kind: string]: (operation: RecordedKafkaOperation) => boolean } = {
  "a batch": (one) => succeeded(one, "produce") && valuesOf(one.request).length > 1,
  "a batch sent again after its response": (one) =>
    succeeded(one, "produce") && findEarlierSend(one)?.answer.type === "ok",
  "a batch sent again after a lost response": (one) =>
    succeeded(one, "produce") && findEarlierSend(one)?.answer.type === "info",
  "a batch of an old epoch": (one) =>
    findEarlierSend(one) !== undefined && one.answer.error === "INVALID_PRODUCER_EPOCH",
  "a commit on two partitions": (one) =>
    succeeded(one, "commit") && new Set(listWrites(one).map(({ request }) => request.partition)).size > 1,
  "an abort": (one) => succeeded(one, "abort"),
  "a fenced commit": ({ request, answer }) => request.f === "commit" && answer.error === "PRODUCER_FENCED",
  "a commit with offsets": (one) =>
    succeeded(one, "commit") && listTransactionOperations(one).some((step) => succeeded(step, "send-offsets")),
  "an output with its input": (one) => succeeded(one, "produce") && one.request.input !== undefined,
  "a commit of an offset": (one) => succeeded(one, "commit-offsets") && one.request.offset !== 0,
  "a committed offset": (one) => succeeded(one, "committed") && (one.answer.offset ?? 0) > 0,
  "a seek": (one) => succeeded(one, "seek"),
  ...Object.fromEntries(
    ["fetch", "poll"].flatMap((f) =>
      ["read_committed", "read_uncommitted"].map((isolation) => [
        `a ${f} with ${isolation}`,
        (one: RecordedKafkaOperation) =>
          succeeded(one, f) && one.request.isolation === isolation && listReadPartitions(one).length > 0,
      ]),
    ),
  ),
}

/** The kinds of operation that a history does not show yet. */
export function findMissingKinds(lines: readonly string[]): readonly string[] {
  const operations = pairOperations(lines.map((line): KafkaLine => JSON.parse(line)))
  return Object.entries(kinds).flatMap(([kind, isOne]) => (operations.some(isOne) ? [] : [kind]))
}
