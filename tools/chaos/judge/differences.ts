import { groupBy } from "../../../src/support/collections.ts"
import { formatCount, truncateLine } from "../../../src/support/text.ts"
import { findAmountFields, findMaximum, inputField, lastOfEachKey, signatureOf, valueIn } from "./baseline.ts"
import type { ConsumerProgress } from "./consumption.ts"
import type { KafkaRunEvents, MatchedOutput, RecordContent } from "./events.ts"
import { isBinary } from "./fields.ts"
import type { RecordLedger } from "./ledger.ts"
import type { SinkBaseline } from "./profile.ts"
import { isDeadLetter, type RunSpecification } from "./specification.ts"

/* Compares the outputs of a run with the baseline that `baseline.ts` has learnt, and describes the first difference. */

/** How a run differs from the baseline. */
export interface BaselineDifference {
  readonly message: string
  readonly id?: string | undefined
  /** An output is absent. */
  readonly isLoss?: boolean
  /** A value is an earlier or a lower one than it should be. Duplicates explain neither this nor a loss. */
  readonly isBehind?: boolean
}

/**
 * Text in quotes, the output of Kafka's IntegerSerializer or LongSerializer as a number, and other bytes in
 * hexadecimal.
 */
function formatData(data: string | null): string {
  if (data === null || !isBinary(data)) return JSON.stringify(data)
  // Avro and Protobuf records are recognised best by the words in them.
  if (/[\w-]{4}/.test(data)) return `"${data.replace(/[\p{Cc}\x80-\xff]/gu, (byte) => `\\x${toHex(byte)}`)}"`
  const isNumber = (data.length === 4 || data.length === 8) && data.startsWith("\0\0")
  const hex = `0x${toHex(data)}`
  return isNumber ? `${BigInt(hex)}` : hex
}

const toHex = (data: string): string => Buffer.from(data, "latin1").toString("hex")

const formatValue = ({ value }: RecordContent): string =>
  truncateLine(value && /^[{[\d]/.test(value) && !isBinary(value) ? value : formatData(value), 100)

export const formatContent = (content: RecordContent): string =>
  `${content.key === null ? "" : `the key ${truncateLine(formatData(content.key), 60)} and `}the value ${formatValue(content)}`

const idOf = ({ isTraced }: SinkBaseline, { ids }: MatchedOutput): string | undefined => (isTraced ? ids[0] : undefined)
const bySignature = (outputs: readonly MatchedOutput[], fields: readonly string[]) =>
  groupBy(outputs, (one) => signatureOf(one, fields))

/**
 * Compares one sink with its baseline. The runs without faults have the same set of outputs in `fields`, the same last
 * value of each key in `lastFields`, and the same maximum in `totals`. With `hasCounts`, each output also appears
 * equally often. A signature is an output's values in some fields.
 */
type Check = (expected: SinkBaseline, found: readonly MatchedOutput[]) => BaselineDifference | undefined

const findLostInput: Check = (expected, found) => {
  const present = new Set(found.flatMap(({ ids }) => ids))
  const id = expected.isTraced ? expected.outputs.flatMap(({ ids }) => ids).find((one) => !present.has(one)) : undefined
  return id === undefined ? undefined : { id, isLoss: true, message: `${id} is missing from ${expected.sink}` }
}

const findWrongLastValue: Check = (expected, found) => {
  const { sink, outputs, lastFields } = expected
  if (lastFields.length === 0) return undefined
  // An old output that is delivered again is not a new value. So a key is right if the expected value is in its last
  // output, or in the last one that is no repeat of an earlier output (`firsts`).
  const firsts = [...bySignature(found, [inputField, ...lastFields]).values()].map(([first]) => first)
  const ends = [lastOfEachKey(found), lastOfEachKey(firsts)]
  for (const [key, wanted] of lastOfEachKey(outputs)) {
    const [last, ...others] = ends.flatMap((end) => end.get(key) ?? [])
    if (last && ![last, ...others].some((one) => signatureOf(one, lastFields) === signatureOf(wanted, lastFields)))
      return {
        id: idOf(expected, wanted),
        isBehind: bySignature(outputs, lastFields).has(signatureOf(last, lastFields)),
        message: `the last value of ${formatData(key)} in ${sink} is ${formatValue(last.output)}, but ${formatValue(wanted.output)} without faults`,
      }
  }
  return undefined
}

/** The unexpected output that has the most in common with a missing one. */
function findClosestOutput(
  wanted: MatchedOutput,
  { outputs, fields }: SinkBaseline,
  found: readonly MatchedOutput[],
): MatchedOutput | undefined {
  const known = bySignature(outputs, fields)
  const likeness = (one: MatchedOutput): number =>
    fields.filter((field) => valueIn(one, field) === valueIn(wanted, field)).length
  return found
    .filter((one) => !known.has(signatureOf(one, fields)))
    .sort((one, other) => likeness(other) - likeness(one))[0]
}

const findMissingOutput: Check = (expected, found) => {
  const { sink, outputs, fields, hasCounts } = expected
  const present = bySignature(found, fields)
  for (const [signature, same] of bySignature(outputs, fields)) {
    const [wanted] = same
    const count = present.get(signature)?.length ?? 0
    if (count >= (hasCounts ? same.length : 1)) continue
    const other = findClosestOutput(wanted, expected, found)
    const what = formatContent(wanted.output)
    let message = `the output with ${what} is missing from ${sink}`
    if (other) message = `in ${sink} there is ${formatContent(other.output)}, but ${what} without faults`
    else if (count > 0)
      message = `${sink} got ${formatCount(count, "output")} like that with ${what}, but ${same.length} without faults`
    return { id: idOf(expected, wanted), isLoss: !other, message }
  }
  return undefined
}

const findExtraOutput: Check = (expected, found) => {
  const fields = expected.fields.includes("key") ? ["key"] : expected.fields
  const known = bySignature(expected.outputs, fields)
  const extra = found.find((one) => !known.has(signatureOf(one, fields)))
  return (
    extra && {
      id: idOf(expected, extra),
      message: `in ${expected.sink} there is ${formatContent(extra.output)}, which no run without faults had`,
    }
  )
}

/** Within each group of outputs that are the same in `by`, the numbers must reach their maximum of the baseline. */
function findShortfall(
  { sink, outputs }: SinkBaseline,
  found: readonly MatchedOutput[],
  numbers: readonly string[],
  by: readonly string[],
): BaselineDifference | undefined {
  const present = bySignature(found, by)
  for (const [signature, wanted] of bySignature(outputs, by))
    for (const field of numbers) {
      const most = findMaximum(wanted, field)
      const reached = findMaximum(present.get(signature) ?? [], field)
      const of = by.map((one) => valueIn(wanted[0], one)).join(" ")
      if (reached < most)
        return {
          isBehind: true,
          message: `${field}${of && ` of ${of}`} in ${sink} reaches only ${reached}, but ${most} without faults`,
        }
    }
  return undefined
}

const findLowTotal: Check = (expected, found) => findShortfall(expected, found, expected.totals, [])

const findDifference: Check = (expected, found) =>
  findLostInput(expected, found) ??
  findWrongLastValue(expected, found) ??
  findMissingOutput(expected, found) ??
  findExtraOutput(expected, found) ??
  findLowTotal(expected, found)

/** For `--allow-overcount`: after a redelivery, counts and sums may be higher than in the baseline, but not lower. */
const findDifferenceExceptOvercount: Check = (expected, found) => {
  const numbers = findAmountFields([...new Set([...expected.fields, ...expected.lastFields])], expected.outputs)
  const fields = expected.fields.filter((field) => !numbers.includes(field))
  const lastFields = expected.lastFields.filter((field) => !numbers.includes(field))
  return (
    findDifference({ ...expected, fields, lastFields, hasCounts: false }, found) ??
    findShortfall(expected, found, numbers, fields)
  )
}

/** How many outputs were compared with the baseline, and the first difference. */
export function compareWithBaseline(
  events: KafkaRunEvents,
  ledger: RecordLedger,
  { deliveries }: ConsumerProgress,
  spec: RunSpecification,
): readonly [checks: number, difference?: BaselineDifference | undefined] {
  const { baseline = [], failureCount = 0 } = spec.profile ?? {}
  const accepted = ledger.inputs.filter(({ id, outcome }) => outcome === "accepted" && !ledger.exempt.has(id))
  // Whether an input has an output can depend on an earlier one with its key.
  const cleanedKeys = new Set(events.cleaned.map(({ key }) => key))
  const due = new Set(
    [...accepted, ...ledger.missing.map(({ input }) => input)]
      .filter(({ key }) => !cleanedKeys.has(key))
      .map(({ id }) => id),
  )
  // If an input has legitimately no output, as a dead letter has none, aggregates may differ from the baseline. Then
  // only the arrival of the other inputs is checked.
  const isReduced =
    ledger.failureCount > failureCount ||
    cleanedKeys.size > 0 ||
    events.work.some(({ fault }) => fault === "poison") ||
    events.input.some(({ outcome }) => outcome === "unknown") ||
    events.inputEnded.some(({ isCutShort }) => isCutShort)
  const mayOvercount = spec.allowOvercount && ledger.inputs.some((input) => deliveries(input) > 1)
  const valueCheck = mayOvercount ? findDifferenceExceptOvercount : findDifference
  const check = isReduced ? findLostInput : valueCheck
  const expected = baseline.map((one) =>
    isReduced
      ? {
          ...one,
          outputs: one.outputs.filter(({ ids }) => one.isTraced && ids.length > 0 && ids.every((id) => due.has(id))),
        }
      : one,
  )
  function differenceFrom(one: SinkBaseline): BaselineDifference | undefined {
    const found = ledger.stored.filter(({ output }) => output.sink === one.sink)
    // An input that failed without faults may succeed this time, but it must not vanish.
    return isDeadLetter(spec, one.sink) ? findLostInput(one, ledger.stored) : check(one, found)
  }
  return [expected.reduce((sum, { outputs }) => sum + outputs.length, 0), expected.map(differenceFrom).find(Boolean)]
}
