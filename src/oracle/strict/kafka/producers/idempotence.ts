import * as fc from "fast-check"
import type { Steps } from "../../core/exchange.ts"
import { type Command, type Feature, oneOf } from "../../core/feature.ts"
import { atLeast, errors } from "../../core/pattern.ts"
import { onPartition } from "../logs/arguments.ts"
import { deleteAll } from "../logs/delete-records.ts"
import { createTopic, deleteTopic } from "../logs/topic-life.ts"
import { needs, type Offer, partitionAt, recordsEnd, type State } from "../state.ts"
import { idempotenceRules as rules } from "./idempotence-rules.ts"
import { newIdentity } from "./identity.ts"
import { refusal } from "./refusal.ts"
import { cutAndResend, outOfOrder, remembered, resend } from "./resending.ts"
import { fill, nextNumbers, sendNew, type Writer, write, writeNext } from "./sequences.ts"
import type { IdempotentProducer } from "./state.ts"

const gap = refusal(rules["sequence-gaps-are-refused"], rules["wrong-sequences-are-out-of-order"], outOfOrder)
const oldEpoch = refusal(rules["old-epochs-are-refused"], rules["old-epochs-are-invalid"], "INVALID_PRODUCER_EPOCH")

export const idempotence: Feature<State, Offer> = {
  name: "idempotence",
  rules,
  commands: {
    "produce-next-sequence": ofWriter(8, writeNext),
    "resend-last-batch": ofWriter(3, (writer) => resend(writer, 0)),
    "resend-earlier-batch": ofWriter(3, resend, remembered - 1),
    "resend-forgotten-batch": ofWriter(1, (writer) => resend(writer, remembered)),
    "cut-and-resend": ofWriter(2, cutAndResend),
    "skip-sequences": ofWriter(2, skipSequences),
    "begin-late": ofWriter(2, beginLate),
    "raise-epoch": ofWriter(1, raiseEpoch),
    "raise-epoch-and-skip": ofWriter(1, raiseEpochAndSkip),
    "produce-in-an-old-epoch": ofWriter(1, produceInOldEpoch),
    "raise-epoch-elsewhere": ofWriter(1, raiseEpochElsewhere),
    "produce-after-deleted-records": ofWriter(1, produceAfterDeletedRecords),
    "produce-in-a-new-topic": ofWriter(1, produceInNewTopic),
  },
  uses: ["fetch", "delete-records"],
  lacks: needs("Produce", "InitProducerId"),
}

/** An epoch has 16 bits, and a command raises it at most twice. A server may give a producer any epoch to begin with. */
const usableEpochMax = 2 ** 15 - 3

/** A command of one of two producers. `count` is from 1 to `most`. */
function ofWriter(weight: number, play: (writer: Writer, count: number) => Steps, most = 3): Command<State> {
  const takes = { producer: oneOf("p1", "p1", "p2"), count: fc.integer({ min: 1, max: most }) }
  return onPartition(weight, takes, function* (partition, given, state) {
    const producer = yield* started(state, given.producer)
    if (producer !== undefined && producer.epoch <= usableEpochMax)
      yield* play({ state, producer, partition }, given.count)
  })
}

function* started(state: State, name: string): Steps<IdempotentProducer | undefined> {
  const { idempotent } = state.producers
  const identity = idempotent.has(name) ? undefined : yield* newIdentity(state, name, false)
  if (identity !== undefined)
    idempotent.set(name, { ...identity, name, firstEpoch: identity.epoch, written: new Map() })
  return idempotent.get(name)
}

function* skipSequences(writer: Writer, count: number): Steps {
  yield* fill(writer, 1)
  const { epoch, sequence } = nextNumbers(writer)
  yield* sendNew(writer, { epoch, sequence: sequence + count }, 1, gap)
}

/** Releases of Kafka differ in what they do with a producer that a partition does not know. */
function* beginLate(writer: Writer, sequence: number): Steps {
  const { producer, partition } = writer
  if (producer.written.has(partition)) return
  const written = { offset: atLeast(recordsEnd(partition), partition.end) }
  yield* sendNew(writer, { epoch: producer.epoch, sequence }, 1, [
    [rules["unknown-producers-may-begin-late"], written, ...errors(outOfOrder, "UNKNOWN_PRODUCER_ID")],
  ])
}

function* raiseEpoch(writer: Writer, count: number): Steps {
  yield* fill(writer, 1)
  const numbers = { epoch: writer.producer.epoch + 1, sequence: 0 }
  yield* write(writer, numbers, count, rules["new-epochs-begin-at-sequence-0"])
}

/** A server that takes no raised epoch at all shows that first, and so under one rule. */
function inRaisedEpoch(writer: Writer): Steps {
  return writer.producer.epoch === writer.producer.firstEpoch ? raiseEpoch(writer, 1) : fill(writer, 1)
}

function* raiseEpochAndSkip(writer: Writer, sequence: number): Steps {
  yield* inRaisedEpoch(writer)
  yield* sendNew(writer, { epoch: writer.producer.epoch + 1, sequence }, 1, gap)
  yield* write(writer, nextNumbers(writer), 1, rules["epochs-count-by-partition"])
}

function* produceInOldEpoch(writer: Writer): Steps {
  yield* inRaisedEpoch(writer)
  const { epoch, sequence } = nextNumbers(writer)
  yield* sendNew(writer, { epoch: epoch - 1, sequence }, 1, oldEpoch)
}

/** Raises the epoch in another partition, and goes on in the old epoch here. */
function* raiseEpochElsewhere(writer: Writer, count: number): Steps {
  const other = writer.state.partitions?.find((partition) => partition !== writer.partition)
  if (other === undefined) return
  yield* fill(writer, 1)
  const numbers = nextNumbers(writer)
  yield* raiseEpoch({ ...writer, partition: other }, 1)
  yield* write(writer, numbers, count, rules["epochs-count-by-partition"])
}

function* produceAfterDeletedRecords(writer: Writer, count: number): Steps {
  yield* fill(writer, 1)
  yield* deleteAll(writer.partition)
  yield* writeNext(writer, count)
}

function* produceInNewTopic(writer: Writer, count: number): Steps {
  const { state } = writer
  yield* fill(writer, 1)
  if (!(yield* deleteTopic(state))) return
  yield* createTopic(state, 2)
  const partition = partitionAt(state, writer.partition.index)
  if (partition !== undefined) yield* writeNext({ ...writer, partition }, count)
}
