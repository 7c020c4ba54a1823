// Checks the end of a log with ListOffsets. Other commands also use this to wait: after a write with acks=1 or the end
// of a transaction, reads may lag, and `settle` asks until the broker shows the expected end.

import type { ExchangeSteps } from "../../core/exchange.ts"
import { atLeast } from "../../core/pattern.ts"
import { convention, defineRules, guarantee, type StrictRule } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { StrictIsolation } from "../operations/logs.ts"
import { recordsEnd, type StrictPartition } from "../state.ts"
import { hasTransactions, isolationRules, matchStableOffset } from "./isolation.ts"

export const endRules = defineRules({
  "latest-offset-follows-all-records": guarantee(
    "The latest offset lies after every acknowledged record",
    "Kafka's Partition.fetchOffsetForTimestamp",
  ),
  "latest-offset-is-the-next-offset": convention(
    "The latest offset is the one that the next record gets",
    "Kafka's Partition.fetchOffsetForTimestamp",
  ),
})

export const describeIsolation = (isolation: StrictIsolation): string =>
  isolation === "read_committed" ? ", read_committed" : ""

/** Asks for the end of a log, and follows the response. Returns whether it lies after all records. */
export function* readEnd(
  partition: StrictPartition,
  isolation: StrictIsolation,
  exact: StrictRule = endRules["latest-offset-is-the-next-offset"],
): ExchangeSteps<boolean> {
  const { index, end, mayLag } = partition
  const least = recordsEnd(partition)
  const { offset = -1 } = yield* ask(
    "offsets",
    { partition: index, at: "latest", isolation },
    {
      says: `list the latest offset of partition ${index}${describeIsolation(isolation)}`,
      expect: [
        [endRules["latest-offset-follows-all-records"], { offset: atLeast(least, end) }],
        [exact, { offset: end }],
      ],
      mayLag,
    },
  )
  if (offset >= least) partition.end = offset
  return offset >= least
}

/** Asks where a read_committed consumer stops. Returns whether the response is right. */
export function* readStableEnd(partition: StrictPartition): ExchangeSteps<boolean> {
  const { index, mayLag } = partition
  const right = matchStableOffset(partition)
  const { offset = -1 } = yield* ask(
    "offsets",
    { partition: index, at: "latest", isolation: "read_committed" },
    {
      says: `list the latest offset of partition ${index}, read_committed`,
      expect: [[isolationRules["last-stable-offset-stops-at-open-transactions"], { offset: right }]],
      mayLag,
    },
  )
  return right.allows(offset, {})
}

/**
 * Waits until reads show all that was written, if they may lag. `exact` is the rule that a different end violates, such as one
 * about markers. After a wrong response, reads may still lag.
 */
export function* settle(partition: StrictPartition, exact?: StrictRule): ExchangeSteps {
  if (!partition.mayLag || !(yield* readEnd(partition, "read_uncommitted", exact))) return
  if (!hasTransactions(partition) || (yield* readStableEnd(partition))) partition.mayLag = false
}
