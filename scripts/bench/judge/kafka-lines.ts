import { upTo } from "../../../src/model/up-to.ts"
import { newRandom } from "../../../src/support/seeded-random.ts"

export interface KafkaLoad {
  readonly operations: number
  readonly producers: number
  /** The open requests of a producer, and the records in each. */
  readonly inFlight?: number
  readonly batch?: number
  /** The percentage of requests without an answer. Half of them are written. */
  readonly lost?: number
  readonly acks?: "all" | 1
  readonly isIdempotent?: boolean
  readonly retries?: boolean
  /** Whether the last read misses an acknowledged record. */
  readonly losesRecord?: boolean
}

/** A request of a producer. Its records have the numbers from `first` on. */
interface Batch {
  readonly first: number
  readonly isLost: boolean
  offset?: number
}

const partition = "orders-0"
const page = 500

/** Busy producers and three consumers of one partition, and at the end a read of the whole log. */
export function* kafkaLines(load: KafkaLoad): Iterable<object> {
  const { operations, inFlight = 5, batch = 1, lost = 2, acks = "all", isIdempotent = false, retries = false } = load
  const { below } = newRandom(1)
  const log: string[] = []
  const producers = upTo(load.producers).map((id) => ({ id, sent: 0, open: [] as Batch[] }))
  const consumers = upTo(3).map((id) => ({ process: `consumer-${id}`, offset: 0 }))
  const numbersIn = ({ first }: Batch): readonly number[] => upTo(batch).map((at) => first + at - 1)
  let begun = 0
  let acknowledged = 0

  function* fetched(process: string, offset: number, more: object = {}): Iterable<object> {
    const records = log.slice(offset, offset + page).map((value, at) => [offset + at, value])
    yield { process, type: "invoke", f: "fetch", partition, offset, ...more }
    yield { process, type: "ok", records, highWatermark: log.length }
  }

  function* sent(producer: (typeof producers)[number]): Iterable<object> {
    const { id } = producer
    const request = { first: producer.sent, isLost: below(100) < lost }
    producer.open.push(request)
    producer.sent += batch
    begun += batch
    for (const op of numbersIn(request)) {
      const identity = isIdempotent && { producer: { id, epoch: 0 }, sequence: op }
      yield { process: id, op, type: "invoke", f: "produce", partition, acks, value: `${id}-${op}`, ...identity }
    }
  }

  function write(id: number, request: Batch): void {
    request.offset = log.length
    if (!request.isLost || isIdempotent || below(2) === 0) log.push(...numbersIn(request).map((op) => `${id}-${op}`))
  }

  function* answered(process: number, request: Batch, offset: number): Iterable<object> {
    if (!request.isLost) acknowledged = offset
    for (const [at, op] of numbersIn(request).entries())
      yield request.isLost
        ? { process, op, type: "info", error: "REQUEST_TIMED_OUT" }
        : { process, op, type: "ok", offset: offset + at }
  }

  yield { format: "quorate-history/1", system: "kafka", config: { retries } }
  while (begun < operations || producers.some(({ open }) => open.length > 0)) {
    const consumer = consumers[below(Math.ceil(150 / batch))]
    if (consumer !== undefined) {
      yield* fetched(consumer.process, consumer.offset)
      consumer.offset = Math.min(consumer.offset + page, log.length)
      begun += 1
    }
    const producer = producers[below(producers.length)] as (typeof producers)[number]
    const { id, open } = producer
    const step = below(3)
    const unwritten = open.find(({ offset }) => offset === undefined)
    const oldest = open[0]
    if (step === 0 && begun < operations && open.length < inFlight) yield* sent(producer)
    if (step === 1 && unwritten !== undefined) write(id, unwritten)
    if (step === 2 && oldest?.offset !== undefined) yield* answered(id, open.shift() as Batch, oldest.offset)
  }
  if (load.losesRecord === true) log.splice(acknowledged, 1)
  for (let offset = 0; offset <= log.length; offset += page)
    yield* fetched("last", offset, offset + page > log.length ? { final: true } : {})
}

/** One record that is sent and read in a topic that has been in use. */
export const lateRecord = (offset: number): readonly object[] => [
  { format: "quorate-history/1", system: "kafka", config: { otherProducers: true } },
  { process: 1, type: "invoke", f: "produce", partition, value: "late" },
  { process: 1, type: "ok", offset },
  { process: 2, type: "invoke", f: "fetch", partition, offset },
  { process: 2, type: "ok", records: [[offset, "late"]] },
]
