import { isDeepStrictEqual } from "node:util"
import * as fc from "fast-check"
import { command } from "../../core/feature.ts"
import { Matcher } from "../../core/pattern.ts"
import { guarantee, named } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { Read } from "../operations/logs.ts"
import { append, isPlain, newRecords, recordsEnd, type State } from "../state.ts"
import { recordCount } from "./arguments.ts"
import { settle } from "./ends.ts"
import { visibleFrom } from "./isolation.ts"
import { readOf, readText } from "./reading.ts"
import { batchText } from "./writing.ts"

export const severalWriteRules = named({
  "each-partition-gets-its-batch": guarantee(
    "A request with batches for several partitions appends each batch to its own partition",
    "Kafka's ReplicaManager.appendToLocalLog",
  ),
})

export const severalReadRules = named({
  "each-partition-returns-its-records": guarantee(
    "A fetch of several partitions returns the records of each under its own name",
    "Kafka's ReplicaManager.readFromLog",
  ),
})

export const produceToSeveral = command(2, { count: recordCount }, function* (state: State, { count }) {
  const partitions = state.partitions?.toReversed() ?? []
  if (partitions.length < 2) return
  const batches = partitions.map(({ index }) => ({ partition: index, records: newRecords(state, count) }))
  const ends = partitions.map(({ end }) => end)
  const areAppended = (given: readonly (number | string)[]): boolean =>
    partitions.every((partition, at) => Number(given[at]) >= recordsEnd(partition))
  const results = new Matcher(`[${ends.join(", ")}]`, ends, areAppended)
  const answer = yield* ask(
    "produceToSeveral",
    { batches },
    {
      says: `produce ${batches.map(batchText).join(" and ")}, in one request to each leader`,
      expect: [[severalWriteRules["each-partition-gets-its-batch"], { results }]],
      writes: true,
    },
  )
  for (const [at, partition] of partitions.entries())
    append(partition, Number(answer.results?.[at]), batches[at]?.records ?? [])
})

export const fetchFromSeveral = command(2, { back: fc.nat(4) }, function* (state: State, { back }) {
  const partitions = state.partitions?.toReversed() ?? []
  if (partitions.length < 2 || !partitions.every(isPlain)) return
  for (const partition of partitions) yield* settle(partition)
  const positions = partitions.map(({ index, start, end }) => ({
    partition: index,
    offset: Math.max(start, end - back),
  }))
  const due = partitions.map((one, at) => readOf(visibleFrom(one, positions[at]?.offset ?? 0, "read_uncommitted")))
  // A broker may leave records for the next fetch.
  const begins = (given: Read | string, at: number): boolean =>
    isDeepStrictEqual(given, due[at]?.slice(0, given.length))
  const results = new Matcher<readonly (Read | string)[]>(`[${due.map(readText).join(", ")}]`, due, (all) =>
    all.every(begins),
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
