// The feature `offsets`: ListOffsets for the earliest and the latest offset, and by timestamp.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../core/exchange.ts"
import type { StrictFeature } from "../../core/feature.ts"
import { convention, defineRules, guarantee, type StrictRule } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import {
  isPlain,
  type KafkaCapabilities,
  newRecords,
  requireApis,
  type StrictKafkaState,
  type StrictLogEntry,
  type StrictPartition,
} from "../state.ts"
import { isolation, onPartition, recordCount } from "./arguments.ts"
import { describeIsolation, endRules, readEnd, readStableEnd, settle } from "./ends.ts"
import { hasTransactions } from "./isolation.ts"
import { read } from "./reading.ts"
import { write } from "./writing.ts"

const rules = defineRules({
  "earliest-offset-is-the-log-start": guarantee(
    "The earliest offset is the first one that was not deleted",
    "Kafka's UnifiedLog.fetchOffsetByTimestamp",
  ),
  "times-find-their-first-record": guarantee(
    "The offset for a timestamp is that of the first record at or after that timestamp, or -1 if there is none",
    "Kafka's FileRecords.searchForTimestamp",
  ),
  "largest-time-finds-its-record": convention(
    "The offset for the largest timestamp is that of the record which has it",
    "Kafka's UnifiedLog.fetchOffsetByTimestamp; ListOffsetsRequest.json, version 7 (KIP-734)",
  ),
  "found-offsets-come-with-their-time": convention(
    "An offset that was found by time comes with the timestamp of its record",
    "Kafka's FileRecords.searchForTimestamp",
  ),
})

type Timed = StrictLogEntry & { readonly time: number }

/**
 * The records that were not deleted, or none if their times are not known. That is so with markers, which have the broker's time,
 * and in a topic with LogAppendTime. A fetch of the last record shows the second case, because it then returns no `times`.
 */
function* readTimedRecords(partition: StrictPartition): ExchangeSteps<readonly Timed[]> {
  const { log, start, end } = partition
  if (start === end || !isPlain(partition) || log.some(({ time }) => time === null)) return []
  const { times = [] } = yield* read(partition, end - 1)
  return times.length === 0 ? [] : (log.slice(start) as Timed[])
}

function* find(
  partition: StrictPartition,
  at: number | "largest time",
  rule: StrictRule,
  right: Timed | undefined,
): ExchangeSteps {
  const { index, mayLag } = partition
  const { offset = -1, time = null } = right ?? {}
  yield* ask(
    "offsets",
    { partition: index, at, isolation: "read_uncommitted" },
    {
      says: `list the offset of partition ${index} for ${typeof at === "number" ? `time ${at}` : "the largest time"}`,
      expect: [
        [rule, { offset }],
        [rules["found-offsets-come-with-their-time"], { offset, time }],
      ],
      mayLag,
    },
  )
}

export const offsetsFeature: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "offsets",
  rules: { ...endRules, ...rules },
  commands: {
    offsets: onPartition(3, { isolation }, function* (partition, { isolation }) {
      if (partition.mayLag) yield* settle(partition)
      else if (isolation === "read_committed" && hasTransactions(partition)) yield* readStableEnd(partition)
      // A transaction without records can hold a read_committed consumer back too.
      else yield* readEnd(partition, isPlain(partition) ? isolation : "read_uncommitted")
    }),

    "earliest-offset": onPartition(2, { isolation }, ({ index, start }, { isolation }) =>
      ask(
        "offsets",
        { partition: index, at: "earliest", isolation },
        {
          says: `list the earliest offset of partition ${index}${describeIsolation(isolation)}`,
          expect: [[rules["earliest-offset-is-the-log-start"], { offset: start }]],
        },
      ),
    ),

    // The time is that of a record, deleted or not, or a millisecond later.
    "offset-by-time": onPartition(5, { back: fc.nat(6), later: fc.nat(1) }, function* (partition, { back, later }) {
      const records = yield* readTimedRecords(partition)
      if (records.length === 0) return
      const at = (partition.log.at(-1 - (back % partition.log.length))?.time ?? 0) + later
      const first = records.find(({ time }) => time >= at)
      yield* find(partition, at, rules["times-find-their-first-record"], first)
    }),

    "offset-of-the-largest-time": onPartition(2, {}, function* (partition) {
      // Kafka may name a deleted record.
      if (partition.start > 0) return
      const [latest] = (yield* readTimedRecords(partition)).toSorted((a, b) => b.time - a.time)
      if (latest !== undefined) yield* find(partition, "largest time", rules["largest-time-finds-its-record"], latest)
    }),

    // The second record keeps its time, and the others move 25 ms back. Ordinary records are 10 ms apart, so no two times are the same.
    "produce-out-of-time-order": onPartition(3, { count: recordCount }, (partition, { count }, state) => {
      const records = newRecords(state, count).map((record, at) =>
        at === 1 ? record : { ...record, time: (record.time ?? 0) - 25 },
      )
      return write(partition, records, {}, `, with the times ${records.map(({ time }) => time).join(", ")}`)
    }),
  },
  uses: ["produce", "produce-compressed", "delete-records"],
  lacks: requireApis("Produce", "ListOffsets"),
}
