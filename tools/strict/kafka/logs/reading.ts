// Sends one fetch, and derives from the oracle's copy of the log what the response must contain: the records with their
// keys, headers and timestamps, the high watermark, the log start offset and the last stable offset.

import { isDeepStrictEqual } from "node:util"
import type { ExchangeSteps, RuleExpectation, StrictResponse } from "../../core/exchange.ts"
import { atLeast, type ExchangeFields, FieldMatcher } from "../../core/pattern.ts"
import { ask } from "../operations/index.ts"
import type { OffsetValuePairs, StrictFetchRequest, StrictFetchResponse, StrictIsolation } from "../operations/logs.ts"
import { isPlain, lastStableOffset, recordsEnd, type StrictLogEntry, type StrictPartition } from "../state.ts"
import { describeIsolation, settle } from "./ends.ts"
import { expectHidden, hasTransactions, isolationRules, listVisibleRecords, matchStableOffset } from "./isolation.ts"
import { readRules as rules } from "./read-rules.ts"

/** The max wait of a fetch in milliseconds. It is long only if records are due, because the broker then has no reason to wait. */
export const waits = { forRecords: 500, forNothing: 10 } as const

export const toOffsetValues = (entries: readonly StrictLogEntry[]): OffsetValuePairs =>
  entries.map(({ offset, value }) => [offset, value])

export const formatRecords = (read: OffsetValuePairs): string =>
  `[${read.map(([offset, value]) => `[${offset}, ${value}]`).join(", ")}]`

export const describeFetch = ({ partition, offset, isolation, maxBytes }: StrictFetchRequest): string =>
  `fetch partition ${partition} from offset ${offset}${describeIsolation(isolation)}${maxBytes === undefined ? "" : `, max bytes ${maxBytes}`}`

/** Fetches from an offset inside the log, and checks all that the response says. */
export function* read(
  partition: StrictPartition,
  offset: number,
  isolation: StrictIsolation = "read_uncommitted",
  maxBytes?: number,
): ExchangeSteps<StrictResponse<StrictFetchResponse>> {
  yield* settle(partition)
  const due = listVisibleRecords(partition, offset, isolation)
  const wait = due.length > 0 ? waits.forRecords : waits.forNothing
  // Older versions cannot carry markers, so a consumer may not get past one.
  const minVersion = isPlain(partition) ? 0 : 4
  const request = { partition: partition.index, offset, isolation, maxBytes, wait, minVersion }
  return yield* ask("fetch", request, {
    says: describeFetch(request),
    expect: [
      [rules["logs-can-be-read"], {}],
      ...expectRecords(partition, request, due),
      ...expectBounds(partition, request),
    ],
    mayLag: partition.mayLag,
  })
}

/**
 * `due` has all records that the consumer may see from its offset on. A broker may end its response after any batch, so
 * the right records are those below the response's `next`, the offset of the consumer's next fetch.
 */
function expectRecords(
  partition: StrictPartition,
  request: StrictFetchRequest,
  due: readonly StrictLogEntry[],
): readonly RuleExpectation<StrictFetchResponse>[] {
  const { offset, isolation, maxBytes } = request
  const isCommitted = isolation === "read_committed"
  // An entry's `batch` is the first offset of its batch. `next` is where Kafka itself would end the response: with a limit of one
  // byte, after one batch.
  const batch = partition.log.find((entry) => entry.offset === offset)?.batch
  const batchEnd = (partition.log.findLast((entry) => entry.batch === batch)?.offset ?? offset) + 1
  const end = Math.max(offset, isCommitted ? lastStableOffset(partition) : partition.end)
  const next = maxBytes === 1 ? Math.min(batchEnd, end) : end
  const below = (limit: unknown): readonly StrictLogEntry[] => due.filter((entry) => entry.offset < Number(limit))
  const right = toOffsetValues(below(next))
  const same = (partOf: (read: OffsetValuePairs) => unknown): FieldMatcher<OffsetValuePairs> =>
    new FieldMatcher(`${formatRecords(toOffsetValues(due))}, up to the next offset`, right, (records, response) =>
      isDeepStrictEqual(partOf(records), partOf(toOffsetValues(below(response.next)))),
    )
  const inOrder = due.some(({ transaction }) => transaction !== undefined)
    ? isolationRules["transactional-records-are-read"]
    : rules["records-are-read-in-order"]
  const expect: RuleExpectation<StrictFetchResponse>[] = [
    ...(isCommitted ? expectHidden(partition, offset, right) : []),
    [inOrder, { records: same((records) => records.map(([at]) => at)), next: atLeast(offset, next) }],
  ]
  if (due.length === 0) return expect
  expect.push(
    [rules["fetches-make-progress"], { next: atLeast(offset + 1, next) }],
    [rules["values-come-back"], { records: same((records) => records) }],
    ...expectRecordFields(due, below(next)),
  )
  if (maxBytes === 1 && batch !== undefined && batchEnd < end)
    expect.push([
      rules["fetches-keep-their-limit"],
      { next: new FieldMatcher(`${next}`, next, (given) => given <= next) },
    ])
  return expect
}

/** Keys, headers and times, each where some record has one. Records with a wrong offset or value are left to other rules. */
function expectRecordFields(
  due: readonly StrictLogEntry[],
  example: readonly StrictLogEntry[],
): readonly RuleExpectation<StrictFetchResponse>[] {
  const entries = new Map(due.map((entry) => [entry.offset, entry]))
  const entryOf = (response: ExchangeFields, index: number): StrictLogEntry | undefined => {
    const [offset = -1, value] = (response.records as OffsetValuePairs)[index] ?? []
    const entry = entries.get(offset)
    return entry?.value === value ? entry : undefined
  }
  const written = <Part extends "key" | "headers" | "time">(
    part: Part,
  ): FieldMatcher<readonly StrictLogEntry[Part][]> => {
    const listOf = (some: readonly StrictLogEntry[]): readonly StrictLogEntry[Part][] =>
      some.map((entry) => entry[part])
    return new FieldMatcher(`as written: ${JSON.stringify(listOf(due))}`, listOf(example), (given, response) =>
      given.every((item, index) => {
        const entry = entryOf(response, index)
        return entry === undefined || (part === "time" && entry.time === null) || isDeepStrictEqual(item, entry[part])
      }),
    )
  }
  const expect: RuleExpectation<StrictFetchResponse>[] = [[rules["timestamps-come-back"], { times: written("time") }]]
  if (due.some(({ key }) => key !== null)) expect.push([rules["keys-come-back"], { keys: written("key") }])
  if (due.some(({ headers }) => headers.length > 0))
    expect.push([rules["headers-come-back"], { headers: written("headers") }])
  return expect
}

function expectBounds(
  partition: StrictPartition,
  { isolation }: StrictFetchRequest,
): readonly RuleExpectation<StrictFetchResponse>[] {
  const { start, end } = partition
  const expect: RuleExpectation<StrictFetchResponse>[] = [
    [rules["high-watermark-follows-all-records"], { highWatermark: atLeast(recordsEnd(partition), end) }],
    [rules["high-watermark-is-the-next-offset"], { highWatermark: end }],
    [rules["fetches-name-the-log-start"], { logStart: start }],
  ]
  const stops = isolationRules["last-stable-offset-stops-at-open-transactions"]
  if (isolation === "read_committed" && hasTransactions(partition))
    expect.push([stops, { lastStableOffset: matchStableOffset(partition) }])
  return expect
}
