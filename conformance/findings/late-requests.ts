import { only } from "../../tools/wire/kafka/messages.ts"
import type { WireBatch } from "../../tools/wire/kafka/records/batch.ts"
import { call } from "../../tools/wire/recorder/kafka/calls/call.ts"
import { endTransaction } from "../../tools/wire/recorder/kafka/calls/transactions.ts"
import type { RecordedFindingResult } from "./finding.ts"
import type { ProducerScript } from "./one-broker.ts"
import { broker } from "./producer-steps.ts"
import type { ScriptedProtocol } from "./scripted-producer.ts"

// No network delays a request here. Each run makes the late copy by hand. Nobody would get its response, so no history shows it.

/** With KIP-98, a leader cannot tell the marker of one transaction from that of the next. */
export const lateMarker: ProducerScript<RecordedFindingResult> = {
  says: "Real Kafka loses a committed record when a duplicate of an earlier abort marker arrives late. The duplicate is made by hand.",
  control: "the producer follows KIP-890, and a leader of 4.2 or later rejects the duplicate",
  async perform(steps, isControl) {
    const producer = await steps.start("A", isControl ? "KIP-890" : "KIP-98")
    await producer.begin()
    await steps.write(producer, "orders", "a1")
    await steps.end(producer, "abort")
    const copy = abortMarkerIn(steps.log("orders"), steps.topicName("orders"), producer.protocol)

    await producer.begin()
    await steps.write(producer, "orders", "a2")
    await steps.step("a duplicate abort marker arrives", producer.ask(broker, copy, "send"))
    await steps.write(producer, "payments", "a3")
    await steps.end(producer, "commit")
    return steps.judge()
  },
}

/** With KIP-98, a coordinator cannot tell the EndTxn of one transaction from that of the next (KAFKA-17754). */
export const lateCommit: ProducerScript<RecordedFindingResult> = {
  says: "Real Kafka shows an aborted record when a duplicate of an earlier commit arrives late. The duplicate is made by hand.",
  control: "the producer follows KIP-890, and the coordinator rejects the duplicate",
  async perform(steps, isControl) {
    const producer = await steps.start("A", isControl ? "KIP-890" : "KIP-98")
    await producer.begin()
    await steps.write(producer, "orders", "a1")
    const copy = endTransaction(producer.instance, "commit")
    await steps.end(producer, "commit")

    await producer.begin()
    await steps.write(producer, "orders", "a2")
    await steps.step("a duplicate commit arrives", producer.ask(broker, copy, "send"))
    await steps.write(producer, "payments", "a3")
    await steps.end(producer, "abort")
    return steps.judge()
  },
}

/** The request with which the coordinator wrote the abort marker of a log. */
function abortMarkerIn(log: readonly WireBatch[], topic: string, protocol: ScriptedProtocol) {
  const { producer, records } = only(log.filter(({ kind }) => kind === "abort"))
  const marker = {
    producerId: producer.id,
    producerEpoch: producer.epoch,
    transactionResult: false,
    topics: [{ name: topic, partitionIndexes: [0] }],
    // The value of a marker has two bytes of version before it.
    coordinatorEpoch: only(records).value?.readInt32BE(2) ?? -1,
    transactionVersion: protocol === "KIP-890" ? 2 : 0,
  }
  return call({
    f: "marker",
    seen: {},
    api: "WriteTxnMarkers",
    request: { markers: [marker] },
    read: ({ markers }) => only(only(only(markers).topics).partitions),
  })
}
