// The feature `idempotence`: commands in which an idempotent producer sends the next sequence number, repeats or skips
// one, or changes its epoch. sequences.ts and resending.ts send the batches.
//
// `fill(writer, n)` first writes until the partition has n batches of the producer's current epoch. `write` sends a
// batch that must be accepted, and `sendNew` sends one with the given expectations.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { oneOf, type StrictCommand, type StrictFeature } from "../../core/feature.ts"
import { atLeast, errors } from "../../core/pattern.ts"
import { onPartition } from "../logs/arguments.ts"
import { deleteAll } from "../logs/delete-records.ts"
import { createTopic, deleteTopic } from "../logs/topic-life.ts"
import { type KafkaCapabilities, partitionAt, recordsEnd, requireApis, type StrictKafkaState } from "../state.ts"
import { idempotenceRules as rules } from "./idempotence-rules.ts"
import { newIdentity } from "./identity.ts"
import { expectRejection } from "./refusal.ts"
import { cutAndResend, outOfOrder, resend, retainedBatches } from "./resending.ts"
import { fill, type IdempotentWriter, nextNumbers, sendNew, write, writeNext } from "./sequences.ts"
import type { StrictIdempotentProducer } from "./state.ts"

const gap = expectRejection(rules["sequence-gaps-are-refused"], rules["wrong-sequences-are-out-of-order"], outOfOrder)
const oldEpoch = expectRejection(
  rules["old-epochs-are-refused"],
  rules["old-epochs-are-invalid"],
  "INVALID_PRODUCER_EPOCH",
)

export const idempotence: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "idempotence",
  rules,
  commands: {
    "produce-next-sequence": idempotentCommand(8, writeNext),
    "resend-last-batch": idempotentCommand(3, (writer) => resend(writer, 0)),
    "resend-earlier-batch": idempotentCommand(3, resend, retainedBatches - 1),
    "resend-forgotten-batch": idempotentCommand(1, (writer) => resend(writer, retainedBatches)),
    "cut-and-resend": idempotentCommand(2, cutAndResend),
    "skip-sequences": idempotentCommand(2, skipSequences),
    "begin-late": idempotentCommand(2, beginLate),
    "raise-epoch": idempotentCommand(1, raiseEpoch),
    "raise-epoch-and-skip": idempotentCommand(1, raiseEpochAndSkip),
    "produce-in-an-old-epoch": idempotentCommand(1, produceInOldEpoch),
    "raise-epoch-elsewhere": idempotentCommand(1, raiseEpochElsewhere),
    "produce-after-deleted-records": idempotentCommand(1, produceAfterDeletedRecords),
    "produce-in-a-new-topic": idempotentCommand(1, produceInNewTopic),
  },
  uses: ["fetch", "delete-records"],
  lacks: requireApis("Produce", "InitProducerId"),
}

/** An epoch has 16 bits, and a command raises it at most twice. A server may give a producer any epoch to begin with. */
const usableEpochMax = 2 ** 15 - 3

/**
 * A command of one of two producers. `count` is a random number from 1 to `most`, which each command uses in its own way: as a
 * number of records, as a sequence number, or as how many batches it goes back.
 */
function idempotentCommand(
  weight: number,
  run: (writer: IdempotentWriter, count: number) => ExchangeSteps,
  most = 3,
): StrictCommand<StrictKafkaState> {
  const takes = { producer: oneOf("p1", "p1", "p2"), count: fc.integer({ min: 1, max: most }) }
  return onPartition(weight, takes, function* (partition, given, state) {
    const producer = yield* ensureProducer(state, given.producer)
    if (producer !== undefined && producer.epoch <= usableEpochMax)
      yield* run({ state, producer, partition }, given.count)
  })
}

function* ensureProducer(state: StrictKafkaState, name: string): ExchangeSteps<StrictIdempotentProducer | undefined> {
  const { idempotent } = state.producers
  const identity = idempotent.has(name) ? undefined : yield* newIdentity(state, name, false)
  if (identity !== undefined)
    idempotent.set(name, { ...identity, name, firstEpoch: identity.epoch, written: new Map() })
  return idempotent.get(name)
}

function* skipSequences(writer: IdempotentWriter, count: number): ExchangeSteps {
  yield* fill(writer, 1)
  const { epoch, sequence } = nextNumbers(writer)
  yield* sendNew(writer, { epoch, sequence: sequence + count }, 1, gap)
}

/** Releases of Kafka differ in what they do with a producer that a partition does not know. */
function* beginLate(writer: IdempotentWriter, sequence: number): ExchangeSteps {
  const { producer, partition } = writer
  if (producer.written.has(partition)) return
  const written = { offset: atLeast(recordsEnd(partition), partition.end) }
  yield* sendNew(writer, { epoch: producer.epoch, sequence }, 1, [
    [rules["unknown-producers-may-begin-late"], written, ...errors(outOfOrder, "UNKNOWN_PRODUCER_ID")],
  ])
}

function* raiseEpoch(writer: IdempotentWriter, count: number): ExchangeSteps {
  yield* fill(writer, 1)
  const numbers = { epoch: writer.producer.epoch + 1, sequence: 0 }
  yield* write(writer, numbers, count, rules["new-epochs-begin-at-sequence-0"])
}

/**
 * Makes sure that the partition has a batch in a raised epoch. If a server accepts no raised epoch at all, the run ends
 * here, so that this is reported under one rule.
 */
function inRaisedEpoch(writer: IdempotentWriter): ExchangeSteps {
  return writer.producer.epoch === writer.producer.firstEpoch ? raiseEpoch(writer, 1) : fill(writer, 1)
}

function* raiseEpochAndSkip(writer: IdempotentWriter, sequence: number): ExchangeSteps {
  yield* inRaisedEpoch(writer)
  yield* sendNew(writer, { epoch: writer.producer.epoch + 1, sequence }, 1, gap)
  yield* write(writer, nextNumbers(writer), 1, rules["epochs-count-by-partition"])
}

function* produceInOldEpoch(writer: IdempotentWriter): ExchangeSteps {
  yield* inRaisedEpoch(writer)
  const { epoch, sequence } = nextNumbers(writer)
  yield* sendNew(writer, { epoch: epoch - 1, sequence }, 1, oldEpoch)
}

/** Raises the epoch in another partition, and goes on in the old epoch here. */
function* raiseEpochElsewhere(writer: IdempotentWriter, count: number): ExchangeSteps {
  const other = writer.state.partitions?.find((partition) => partition !== writer.partition)
  if (other === undefined) return
  yield* fill(writer, 1)
  const numbers = nextNumbers(writer)
  yield* raiseEpoch({ ...writer, partition: other }, 1)
  yield* write(writer, numbers, count, rules["epochs-count-by-partition"])
}

function* produceAfterDeletedRecords(writer: IdempotentWriter, count: number): ExchangeSteps {
  yield* fill(writer, 1)
  yield* deleteAll(writer.partition)
  yield* writeNext(writer, count)
}

function* produceInNewTopic(writer: IdempotentWriter, count: number): ExchangeSteps {
  const { state } = writer
  yield* fill(writer, 1)
  if (!(yield* deleteTopic(state))) return
  yield* createTopic(state, 2)
  const partition = partitionAt(state, writer.partition.index)
  if (partition !== undefined) yield* writeNext({ ...writer, partition }, count)
}
