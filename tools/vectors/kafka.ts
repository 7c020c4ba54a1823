// Generates Kafka's test vectors for `quorate vectors`. The responses come from the strict model, with which `quorate
// test` checks a live server. Its operations are generators that yield requests, and `simulate` answers those from the
// model itself, without a server.

import { invariant } from "../../src/support/errors.ts"
import { newRandom } from "../../src/support/seeded-random.ts"
import type { ExchangeSteps } from "../strict/core/exchange.ts"
import { type SimulatedExchange, simulate, simulateToEnd } from "../strict/core/simulate.ts"
import { kafkaModel } from "../strict/kafka/index.ts"
import { readEnd } from "../strict/kafka/logs/ends.ts"
import { read } from "../strict/kafka/logs/reading.ts"
import { write } from "../strict/kafka/logs/writing.ts"
import type { StrictProduceRequest } from "../strict/kafka/operations/logs.ts"
import { resend } from "../strict/kafka/producers/resending.ts"
import { type IdempotentWriter, writeNext } from "../strict/kafka/producers/sequences.ts"
import { newRecords, partitionAt } from "../strict/kafka/state.ts"
import type { RequestVector, TestVector, VectorOptions } from "./vector.ts"

/**
 * Requests to two empty partitions, one after another, with the responses of the strict model. Records are sent with acks=all, so
 * restarts lose none, and every request has exactly one right response.
 */
export function* generateKafkaVectors({ seed, steps }: VectorOptions): Iterable<TestVector> {
  const random = newRandom(seed)
  const state = simulateToEnd(kafkaModel.begin({ brokers: 3, versions: {}, levels: {} }))
  // There is one idempotent producer. `last` is the producer with the partition of its latest write, which `resend` repeats.
  const producer = { name: "p", producerId: "0", epoch: 0, firstEpoch: 0, written: new Map() }
  let last: IdempotentWriter | undefined
  for (let step = 1; step <= steps; step += 1) {
    const partition = partitionAt(state, random.below(2))
    invariant(partition !== undefined, "vectors delete no topic")
    const process = 1 + random.below(2)
    const vectorsOf = (request: ExchangeSteps<unknown>): readonly TestVector[] =>
      [...simulate(request)].map((one) => toVector(process, one))
    // The model names a record after this counter, so each record gets the number of its step.
    state.records = step - 1
    // Of 20 steps, about 1 is a restart, 5 read from offset 0, 2 ask for the log end, 2 send the last idempotent batch
    // again, 4 write one record with idempotence, and 6 write one without.
    const drawn = random.below(20)
    if (drawn === 0) yield { fault: "restart", of: random.below(2) === 0 ? "leader" : "follower" }
    else if (drawn < 6) yield* vectorsOf(read(partition, 0))
    else if (drawn < 8) yield* vectorsOf(readEnd(partition, "read_uncommitted"))
    else if (drawn < 10 && last !== undefined) yield* vectorsOf(resend(last, 0))
    else if (drawn < 14) {
      last = { state, producer, partition }
      yield* vectorsOf(writeNext(last, 1))
    } else yield* vectorsOf(write(partition, newRecords(state, 1)))
  }
}

/** Vectors have only the fields that the usual clients show. The idempotent producer is process 0. */
function toVector(process: number, { exchange: { f, request }, answer }: SimulatedExchange): RequestVector {
  const partition = `vectors-${request.partition}`
  // As in a history, `final` marks a read that must show all records up to the end of the log.
  if (f === "fetch")
    return {
      process,
      partition,
      f,
      offset: request.offset,
      final: true,
      allowed: [{ type: "ok", records: answer.records }],
    }
  const allowed = [{ type: "ok", offset: answer.offset }] as const
  if (f === "offsets") return { process, partition, f, at: request.at, allowed }
  const { records, acks, producer } = request as unknown as StrictProduceRequest
  const value = records[0]?.value
  return producer === undefined
    ? { process, partition, f, value, acks, allowed }
    : { process: 0, f, partition, value, acks, producer: Number(producer.id), sequence: producer.sequence, allowed }
}
