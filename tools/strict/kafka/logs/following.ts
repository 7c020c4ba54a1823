// Commands for a consumer at the end of a log: a waiting fetch must return when a record is written, and an incremental
// fetch session must deliver new records.

import type { ExchangeSteps } from "../../core/exchange.ts"
import { errors, FieldMatcher } from "../../core/pattern.ts"
import { convention, defineRules, guarantee } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { OffsetValuePairs } from "../operations/logs.ts"
import { isPlain, newRecords, type StrictKafkaState, type StrictPartition } from "../state.ts"
import { onPartition } from "./arguments.ts"
import { settle } from "./ends.ts"
import { describeFetch, toOffsetValues, waits } from "./reading.ts"
import { write } from "./writing.ts"

/** How a consumer at the end of a log learns of a new record. */
export const followingRules = defineRules({
  "writes-wake-waiting-fetches": convention(
    "A fetch at the end of a log waits, and returns as soon as a record is written",
    "Kafka's DelayedFetch.tryComplete",
  ),
  "sessions-deliver-new-records": guarantee(
    "A fetch in a session returns the new records of the session's partitions, although it does not name them",
    "Kafka's FetchSession.scala, IncrementalFetchContext",
  ),
  "sessions-check-their-epoch": convention(
    "A fetch in a session with a wrong epoch gets INVALID_FETCH_SESSION_EPOCH",
    "Kafka's FetchManager.newContext",
  ),
})

const rules = followingRules

/** A broker may drop a session at any time. */
const evicted = { error: "FETCH_SESSION_ID_NOT_FOUND" }

/**
 * Waits for the log to settle. Returns whether a fetch at its end must show exactly the next record that is written.
 */
function* isQuiet(partition: StrictPartition): ExchangeSteps<boolean> {
  yield* settle(partition)
  return isPlain(partition) && !partition.mayLag
}

/** Returns the new record as a fetch shows it. */
function* writeOne(partition: StrictPartition, state: StrictKafkaState): ExchangeSteps<OffsetValuePairs> {
  yield* write(partition, newRecords(state, 1))
  return toOffsetValues(partition.log.slice(-1))
}

export const followingCommands = {
  "fetch-and-wait": onPartition(1, {}, function* (partition, _, state) {
    if (!(yield* isQuiet(partition))) return
    const request = {
      partition: partition.index,
      offset: partition.end,
      isolation: "read_uncommitted",
      wait: 1500,
    } as const
    yield* ask("startFetch", request, { says: `start to ${describeFetch(request)}, max wait 1500 ms`, expect: [] })
    const records = yield* writeOne(partition, state)
    yield* ask(
      "awaitFetch",
      {},
      {
        says: "read the response to that fetch",
        expect: [[rules["writes-wake-waiting-fetches"], { records, waitedInFull: false }]],
      },
    )
  }),

  "fetch-in-a-session": onPartition(1, {}, function* (partition, _, state) {
    if (!(yield* isQuiet(partition))) return
    // The session epoch 0 opens a session, and 1 is the next one. So 5 is wrong. A broker may decline to open a session, and
    // `hasSession` says whether it has.
    const position = { partition: partition.index, offset: partition.end, wait: waits.forNothing }
    const delivers = rules["sessions-deliver-new-records"]
    const { hasSession } = yield* ask(
      "fetchInSession",
      { ...position, epoch: 0 },
      {
        says: `open a fetch session for partition ${position.partition} from offset ${position.offset}`,
        expect: [[delivers, { records: [], hasSession: new FieldMatcher("or not", true, () => true) }]],
      },
    )
    if (hasSession !== true) return
    const records = yield* writeOne(partition, state)
    yield* ask(
      "fetchInSession",
      { ...position, epoch: 1, wait: waits.forRecords },
      { says: "fetch in the session with epoch 1, naming no partition", expect: [[delivers, { records }, evicted]] },
    )
    yield* ask(
      "fetchInSession",
      { ...position, epoch: 5 },
      {
        says: "fetch in the session with epoch 5",
        expect: [[rules["sessions-check-their-epoch"], ...errors("INVALID_FETCH_SESSION_EPOCH"), evicted]],
      },
    )
  }),
}
