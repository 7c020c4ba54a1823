import { newRandom, type SeededRandom } from "../../../src/support/seeded-random.ts"

type Event = Readonly<Record<string, unknown>>

/** The size of a generated history, and how much goes wrong in it. */
export interface KafkaHistorySize {
  readonly operations: number
  readonly clients?: number
  readonly partitions?: number
  /** How many of the responses get lost, from 0 to 1. */
  readonly lost?: number
  readonly seed?: number
}

interface Open {
  readonly partition: number
  /** The record that is sent; null for a read. */
  readonly value: string | null
  readonly offset: number
}

/** What the clients of a correct cluster see: records, reads of the last few, and answers that get lost. */
export function* kafkaHistory({
  operations,
  clients = 3,
  partitions = 1,
  lost = 0.02,
  seed = 1,
}: KafkaHistorySize): Iterable<Event> {
  const random = newRandom(seed)
  const logs: string[][] = Array.from({ length: partitions }, () => [])
  const open: (Open | null)[] = Array.from({ length: clients }, () => null)
  yield { format: "quorate-history/1", system: "kafka", config: {} }
  for (let asked = 0; asked < operations || open.some((one) => one !== null);) {
    const process = random.below(clients)
    const request = open[process]
    if (request) {
      open[process] = null
      yield { process, ...answerTo(request, logs[request.partition] as string[], lost, random) }
    } else if (asked < operations) {
      const partition = random.below(partitions)
      const value = random.below(2) === 0 ? `r${asked}` : null
      const offset = Math.max(0, (logs[partition] as string[]).length - 5)
      open[process] = { partition, value, offset }
      asked += 1
      const request = value === null ? { f: "fetch", offset } : { f: "produce", acks: "all", value }
      yield { process, type: "invoke", partition: `t-${partition}`, ...request }
    }
  }
  for (const [partition, log] of logs.entries()) {
    yield { process: "last", type: "invoke", f: "fetch", partition: `t-${partition}`, offset: 0, final: true }
    yield { process: "last", type: "ok", records: log.map((value, offset) => [offset, value]) }
  }
}

function answerTo({ value, offset }: Open, log: string[], lost: number, random: SeededRandom): Event {
  const isLost = random.below(1_000) < lost * 1_000
  if (value !== null && (!isLost || random.below(2) === 0)) log.push(value)
  if (isLost) return { type: "info", error: "REQUEST_TIMED_OUT" }
  if (value !== null) return { type: "ok", offset: log.length - 1 }
  return { type: "ok", records: log.slice(offset).map((one, at) => [offset + at, one]), highWatermark: log.length }
}
