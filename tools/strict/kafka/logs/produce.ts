// The feature `produce`: writes with each acks setting, compression codec and shape of record.

import * as fc from "fast-check"
import { oneOf, type StrictFeature } from "../../core/feature.ts"
import { convention, defineRules } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { StrictRecord } from "../operations/logs.ts"
import { append, type KafkaCapabilities, newRecords, requireApis, type StrictKafkaState } from "../state.ts"
import { onPartition, recordCount } from "./arguments.ts"
import { settle } from "./ends.ts"
import { read } from "./reading.ts"
import { refusedWriteCommands, refusedWriteRules } from "./refused-writes.ts"
import { produceToSeveral, severalWriteRules } from "./several.ts"
import { describeBatch, write, writeRules } from "./writing.ts"

const rules = defineRules({
  "acks-0-gets-no-answer": convention(
    "A broker sends no response to a write with acks=0",
    "Kafka's KafkaApis.handleProduceRequest",
  ),
})

/** Ways in which a record can differ from a plain one. */
const shapes = {
  key: ({ value }) => ({ key: `key of ${value}` }),
  "empty key": () => ({ key: "" }),
  headers: ({ value }) => ({
    headers: [
      ["b", value],
      ["a", null],
      ["b", ""],
    ],
  }),
  "null value": ({ value }) => ({ key: value, value: null }),
  "empty value": () => ({ value: "" }),
  "large value": ({ value }) => ({ value: `${value} (70000 bytes)` }),
} satisfies Record<string, (record: StrictRecord) => Partial<StrictRecord>>

export const produceFeature: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "produce",
  rules: { ...writeRules, ...rules, ...severalWriteRules, ...refusedWriteRules },
  commands: {
    produce: onPartition(8, { count: recordCount }, (partition, { count }, state) =>
      write(partition, newRecords(state, count)),
    ),

    "produce-with-acks-1": onPartition(2, { count: recordCount }, (partition, { count }, state) =>
      write(partition, newRecords(state, count), { acks: "1" }),
    ),

    "produce-with-acks-0": onPartition(2, { count: recordCount }, function* (partition, { count }, state) {
      const request = { partition: partition.index, records: newRecords(state, count), acks: "0" } as const
      yield* ask("produce", request, {
        says: `produce ${describeBatch(request)} with acks=0`,
        expect: [[rules["acks-0-gets-no-answer"], { answered: false }]],
      })
      append(partition, partition.end, request.records)
      partition.mayLag = true
      yield* settle(partition)
    }),

    "produce-compressed": onPartition(
      4,
      { count: recordCount, compression: oneOf("gzip", "snappy", "lz4", "zstd") },
      (partition, { count, compression }, state) =>
        write(partition, newRecords(state, count), { compression }, `, compressed with ${compression}`),
    ),

    // The fetch follows at once, so that each shape is read back.
    "produce-shaped": onPartition(
      4,
      { count: recordCount, shape: fc.constantFrom(...(Object.keys(shapes) as (keyof typeof shapes)[])) },
      function* (partition, { count, shape }, state) {
        const change: (record: StrictRecord) => Partial<StrictRecord> = shapes[shape]
        // The second record stays plain, so that a batch can have both kinds.
        const records = newRecords(state, count).map((one, at) => (at === 1 ? one : { ...one, ...change(one) }))
        yield* write(partition, records)
        yield* read(partition, partition.end - count)
      },
    ),

    "produce-in-the-oldest-format": onPartition(1, { count: recordCount }, (partition, { count }, state) => {
      const records = newRecords(state, count).map((record) => ({ ...record, time: null }))
      return write(partition, records, {}, ", without timestamps")
    }),

    "produce-to-several": produceToSeveral,
    ...refusedWriteCommands,
  },
  uses: ["fetch"],
  lacks: requireApis("Produce"),
}
