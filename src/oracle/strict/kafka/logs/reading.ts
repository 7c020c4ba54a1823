import { isDeepStrictEqual } from "node:util"
import type { Answer, Expectation, Steps } from "../../core/exchange.ts"
import { atLeast, type Fields, Matcher } from "../../core/pattern.ts"
import { ask } from "../operations/index.ts"
import type { Fetch, Fetched, Isolation, Read } from "../operations/logs.ts"
import { type Entry, isPlain, lastStableOffset, type Partition, recordsEnd } from "../state.ts"
import { isolationText, settle } from "./ends.ts"
import { hasTransactions, hidden, isolationRules, stableOffset, visibleFrom } from "./isolation.ts"
import { readRules as rules } from "./read-rules.ts"

/** Milliseconds that a broker may wait. It has no reason to if records are due. */
export const waits = { forRecords: 500, forNothing: 10 } as const

export const readOf = (entries: readonly Entry[]): Read => entries.map(({ offset, value }) => [offset, value])

export const readText = (read: Read): string => `[${read.map(([offset, value]) => `[${offset}, ${value}]`).join(", ")}]`

export const fetchText = ({ partition, offset, isolation, maxBytes }: Fetch): string =>
  `fetch partition ${partition} from offset ${offset}${isolationText(isolation)}${maxBytes === undefined ? "" : `, max bytes ${maxBytes}`}`

/** Fetches from an offset inside the log, and checks all that the response says. */
export function* read(
  partition: Partition,
  offset: number,
  isolation: Isolation = "read_uncommitted",
  maxBytes?: number,
): Steps<Answer<Fetched>> {
  yield* settle(partition)
  const due = visibleFrom(partition, offset, isolation)
  const wait = due.length > 0 ? waits.forRecords : waits.forNothing
  // Older versions cannot carry markers, so a consumer may not get past one.
  const minVersion = isPlain(partition) ? 0 : 4
  const request = { partition: partition.index, offset, isolation, maxBytes, wait, minVersion }
  return yield* ask("fetch", request, {
    says: fetchText(request),
    expect: [[rules["logs-can-be-read"], {}], ...recordsOf(partition, request, due), ...boundsOf(partition, request)],
    mayLag: partition.mayLag,
  })
}

/** A broker may end its response after any batch. So the right records are those below the `next` offset of the response. */
function recordsOf(partition: Partition, request: Fetch, due: readonly Entry[]): readonly Expectation<Fetched>[] {
  const { offset, isolation, maxBytes } = request
  const isCommitted = isolation === "read_committed"
  const batch = partition.log.find((entry) => entry.offset === offset)?.batch
  const batchEnd = (partition.log.findLast((entry) => entry.batch === batch)?.offset ?? offset) + 1
  const end = Math.max(offset, isCommitted ? lastStableOffset(partition) : partition.end)
  const next = maxBytes === 1 ? Math.min(batchEnd, end) : end
  const below = (limit: unknown): readonly Entry[] => due.filter((entry) => entry.offset < Number(limit))
  const right = readOf(below(next))
  const same = (partOf: (read: Read) => unknown): Matcher<Read> =>
    new Matcher(`${readText(readOf(due))}, up to the next offset`, right, (records, answer) =>
      isDeepStrictEqual(partOf(records), partOf(readOf(below(answer.next)))),
    )
  const inOrder = due.some(({ transaction }) => transaction !== undefined)
    ? isolationRules["transactional-records-are-read"]
    : rules["records-are-read-in-order"]
  const expect: Expectation<Fetched>[] = [
    ...(isCommitted ? hidden(partition, offset, right) : []),
    [inOrder, { records: same((records) => records.map(([at]) => at)), next: atLeast(offset, next) }],
  ]
  if (due.length === 0) return expect
  expect.push(
    [rules["fetches-make-progress"], { next: atLeast(offset + 1, next) }],
    [rules["values-come-back"], { records: same((records) => records) }],
    ...partsOf(due, below(next)),
  )
  if (maxBytes === 1 && batch !== undefined && batchEnd < end)
    expect.push([rules["fetches-keep-their-limit"], { next: new Matcher(`${next}`, next, (given) => given <= next) }])
  return expect
}

/** Keys, headers and times, each where some record has one. Records with a wrong offset or value are left to other rules. */
function partsOf(due: readonly Entry[], example: readonly Entry[]): readonly Expectation<Fetched>[] {
  const entries = new Map(due.map((entry) => [entry.offset, entry]))
  const entryOf = (answer: Fields, index: number): Entry | undefined => {
    const [offset = -1, value] = (answer.records as Read)[index] ?? []
    const entry = entries.get(offset)
    return entry?.value === value ? entry : undefined
  }
  const written = <Part extends "key" | "headers" | "time">(part: Part): Matcher<readonly Entry[Part][]> => {
    const listOf = (some: readonly Entry[]): readonly Entry[Part][] => some.map((entry) => entry[part])
    return new Matcher(`as written: ${JSON.stringify(listOf(due))}`, listOf(example), (given, answer) =>
      given.every((item, index) => {
        const entry = entryOf(answer, index)
        return entry === undefined || (part === "time" && entry.time === null) || isDeepStrictEqual(item, entry[part])
      }),
    )
  }
  const expect: Expectation<Fetched>[] = [[rules["timestamps-come-back"], { times: written("time") }]]
  if (due.some(({ key }) => key !== null)) expect.push([rules["keys-come-back"], { keys: written("key") }])
  if (due.some(({ headers }) => headers.length > 0))
    expect.push([rules["headers-come-back"], { headers: written("headers") }])
  return expect
}

function boundsOf(partition: Partition, { isolation }: Fetch): readonly Expectation<Fetched>[] {
  const { start, end } = partition
  const expect: Expectation<Fetched>[] = [
    [rules["high-watermark-follows-all-records"], { highWatermark: atLeast(recordsEnd(partition), end) }],
    [rules["high-watermark-is-the-next-offset"], { highWatermark: end }],
    [rules["fetches-name-the-log-start"], { logStart: start }],
  ]
  const stops = isolationRules["last-stable-offset-stops-at-open-transactions"]
  if (isolation === "read_committed" && hasTransactions(partition))
    expect.push([stops, { lastStableOffset: stableOffset(partition) }])
  return expect
}
