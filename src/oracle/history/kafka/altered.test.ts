import { expect, test } from "vitest"
import { kafkaHistory } from "../../../../test/helpers/generated/kafka-history.ts"
import { newRandom } from "../../../support/seeded-random.ts"
import { checkResponses } from "../judge-history.ts"
import { historyOf } from "../read/history.ts"

type Event = Readonly<Record<string, unknown>>
type Records = readonly (readonly [number, string])[]

const histories = 20

const generated = (seed: number): readonly Event[] => [...kafkaHistory({ operations: 40, seed, lost: 0.05 })]
const verdict = (events: readonly Event[]) => checkResponses(historyOf(events)).verdict

/** Changes one of the events that fit, or returns undefined where there is none. */
function altered(
  events: readonly Event[],
  seed: number,
  fits: (event: Event) => boolean,
  change: (event: Event) => Event,
): readonly Event[] | undefined {
  const some = events.flatMap((event, at) => (fits(event) ? [at] : []))
  const chosen = some[newRandom(seed).below(Math.max(some.length, 1))]
  return chosen === undefined ? undefined : events.with(chosen, change(events[chosen] as Event))
}

const recordsOf = (event: Event): Records => (event.records as Records | undefined) ?? []
const isRead = (event: Event): boolean => recordsOf(event).length > 1
const withRecords = (event: Event, records: Records): Event => ({ ...event, records })

/** Ways to make a history wrong in one place. */
const wrongs: readonly (readonly [string, (event: Event) => boolean, (event: Event) => Event])[] = [
  [
    "a record is acknowledged at the offset of another one",
    ({ offset, type }) => type === "ok" && Number(offset) > 0,
    (event) => ({ ...event, offset: Number(event.offset) - 1 }),
  ],
  [
    "an acknowledged record is called rejected",
    ({ offset, type }) => type === "ok" && offset !== undefined,
    ({ process }) => ({ process, type: "fail", error: "NOT_ENOUGH_REPLICAS" }),
  ],
  [
    "a read shows two records in the wrong order",
    isRead,
    (event) => {
      const records = recordsOf(event)
      return withRecords(
        event,
        records.map(([offset], at) => [offset, (records[records.length - 1 - at] as Records[number])[1]]),
      )
    },
  ],
  [
    "a read shows a record twice",
    isRead,
    (event) => {
      const [first, ...others] = recordsOf(event) as [Records[number], ...Records]
      return withRecords(event, [first, ...others.map(([offset]) => [offset, first[1]] as const)])
    },
  ],
  [
    "a read leaves out a record",
    (event) => recordsOf(event).length > 2,
    (event) => withRecords(event, recordsOf(event).toSpliced(1, 1)),
  ],
  [
    "the last record is gone at the end",
    ({ process, type }) => process === "last" && type === "ok",
    (event) => withRecords(event, recordsOf(event).slice(0, -1)),
  ],
]

test("generated histories are allowed", () => {
  for (let seed = 1; seed <= histories; seed += 1) expect(verdict(generated(seed))).toBe("passed")
})

test.each(wrongs)("%s: at least 95 % of such histories are refused", (_, fits, change) => {
  const verdicts = Array.from({ length: histories }, (_unused, seed) =>
    altered(generated(seed + 1), seed, fits, change),
  )
    .filter((events) => events !== undefined)
    .map(verdict)
  expect(verdicts.length).toBeGreaterThan(histories * 0.9)
  expect(verdicts.filter((one) => one === "violated").length / verdicts.length).toBeGreaterThanOrEqual(0.95)
})
