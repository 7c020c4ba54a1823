import { historyOf } from "../../../src/index.ts"
import { checkResponses } from "../../../src/oracle/history/judge-history.ts"

/** Small histories of Kafka, in which each operation is one line. */

type Fields = Readonly<Record<string, unknown>>
type Lines = readonly (Fields | readonly Fields[])[]

export const does = (process: string, f: string, fields: Fields = {}): Fields => ({ process, type: "ok", f, ...fields })

export const wrote = (process: string, value: string, offset?: number, more: Fields = {}): Fields =>
  does(process, "produce", { partition: "t-0", value, offset, ...more })

/** Records as `0a 2c`: an offset and a value each. */
const records = (text: string): readonly (readonly [number, string])[] =>
  [...text.matchAll(/(\d+)(\S+)/g)].map(([, offset, value]) => [Number(offset), value as string])

export const fetched = (text: string, more: Fields = {}): Fields =>
  does("reader", "fetch", { partition: "t-0", offset: 0, records: records(text), ...more })

export const polled = (process: string, text: string, more: Fields = {}): Fields =>
  does(process, "poll", { polled: { "t-0": records(text) }, ...more })

export const final = { final: true }
export const timedOut = { type: "info", error: "REQUEST_TIMED_OUT" }

export const reportOn = (lines: Lines, config: Fields = {}) =>
  checkResponses(historyOf([{ format: "quorate-history/1", system: "kafka", config }, ...lines.flat()]))

/** The property that is violated first, or else the verdict. */
export function outcomeOf(lines: Lines, config: Fields = {}): string {
  const { verdict, violation } = reportOn(lines, config)
  return violation?.property ?? verdict
}

export const leftOutOf = (lines: Lines, config: Fields = {}): readonly string[] =>
  reportOn(lines, config).leftOut.map(({ what }) => what)
