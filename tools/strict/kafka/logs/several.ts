// Commands that put several partitions into one Produce or Fetch request, to find a server that mixes them up.

import { isDeepStrictEqual } from "node:util"
import * as fc from "fast-check"
import { command } from "../../core/feature.ts"
import { FieldMatcher } from "../../core/pattern.ts"
import { defineRules, guarantee } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { OffsetValuePairs } from "../operations/logs.ts"
import { append, isPlain, newRecords, recordsEnd, type StrictKafkaState } from "../state.ts"
import { recordCount } from "./arguments.ts"
import { settle } from "./ends.ts"
import { listVisibleRecords } from "./isolation.ts"
import { formatRecords, toOffsetValues } from "./reading.ts"
import { describeBatch } from "./writing.ts"

export const severalWriteRules = defineRules({
  "each-partition-gets-its-batch": guarantee(
    "A request with batches for several partitions appends each batch to its own partition",
    "Kafka's ReplicaManager.appendToLocalLog",
  ),
})

export const severalReadRules = defineRules({
  "each-partition-returns-its-records": guarantee(
    "A fetch of several partitions returns the records of each under its own name",
    "Kafka's ReplicaManager.readFromLog",
  ),
})

export const produceToSeveral = command(2, { count: recordCount }, function* (state: StrictKafkaState, { count }) {
  const partitions = state.partitions?.toReversed() ?? []
  if (partitions.length < 2) return
  const batches = partitions.map(({ index }) => ({ partition: index, records: newRecords(state, count) }))
  const ends = partitions.map(({ end }) => end)
  // Each result is an offset, or the name of an error, which is not a number and so fails the comparison.
  const areAppended = (given: readonly (number | string)[]): boolean =>
    partitions.every((partition, at) => Number(given[at]) >= recordsEnd(partition))
  const results = new FieldMatcher(`[${ends.join(", ")}]`, ends, areAppended)
  const response = yield* ask(
    "produceToSeveral",
    { batches },
    {
      says: `produce ${batches.map(describeBatch).join(" and ")}, in one request to each leader`,
      expect: [[severalWriteRules["each-partition-gets-its-batch"], { results }]],
      writes: true,
    },
  )
  for (const [at, partition] of partitions.entries())
    append(partition, Number(response.results?.[at]), batches[at]?.records ?? [])
})

export const fetchFromSeveral = command(2, { back: fc.nat(4) }, function* (state: StrictKafkaState, { back }) {
  const partitions = state.partitions?.toReversed() ?? []
  if (partitions.length < 2 || !partitions.every(isPlain)) return
  for (const partition of partitions) yield* settle(partition)
  const positions = partitions.map(({ index, start, end }) => ({
    partition: index,
    offset: Math.max(start, end - back),
  }))
  const due = partitions.map((one, at) =>
    toOffsetValues(listVisibleRecords(one, positions[at]?.offset ?? 0, "read_uncommitted")),
  )
  // A broker may leave records for the next fetch.
  const begins = (given: OffsetValuePairs | string, at: number): boolean =>
    isDeepStrictEqual(given, due[at]?.slice(0, given.length))
  const results = new FieldMatcher<readonly (OffsetValuePairs | string)[]>(
    `[${due.map(formatRecords).join(", ")}]`,
    due,
    (all) => all.every(begins),
  )
  const places = positions.map(({ partition, offset }) => `partition ${partition} from offset ${offset}`)
  yield* ask(
    "fetchFromSeveral",
    { positions },
    {
      says: `fetch ${places.join(" and ")}, in one request to each leader`,
      expect: [[severalReadRules["each-partition-returns-its-records"], { results }]],
      mayLag: partitions.some(({ mayLag }) => mayLag),
    },
  )
})
