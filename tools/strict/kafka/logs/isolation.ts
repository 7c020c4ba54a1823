// What each isolation level may see of a log with transactions. reading.ts and ends.ts build their expectations from
// it.

import type { RuleExpectation } from "../../core/exchange.ts"
import { FieldMatcher } from "../../core/pattern.ts"
import { defineRules, guarantee, type StrictRule } from "../../core/rule.ts"
import type { OffsetValuePairs, StrictFetchResponse, StrictIsolation } from "../operations/logs.ts"
import { lastStableOffset, type StrictLogEntry, type StrictPartition, type StrictTransaction } from "../state.ts"

/** Reads check these rules, and the feature of transactions lists them. */
export const isolationRules = defineRules({
  "aborted-records-stay-hidden": guarantee(
    "A read_committed consumer gets no record of an aborted transaction, even if a size limit truncates the response",
    "Kafka's LocalLog.addAbortedTransactions and CompletedFetch.nextFetchedRecord",
  ),
  "open-transactions-stay-hidden": guarantee(
    "A read_committed consumer gets no record at or after the first record of an open transaction",
    "Kafka's UnifiedLog.read; FetchRequest.json, IsolationLevel",
  ),
  "transactional-records-are-read": guarantee(
    "A read_committed consumer gets all committed records, and a read_uncommitted consumer gets all records",
    "Kafka's FetchRequest.json, IsolationLevel",
  ),
  "last-stable-offset-stops-at-open-transactions": guarantee(
    "The last stable offset is where the oldest open transaction begins, or else the end of the log",
    "Kafka's UnifiedLog.lastStableOffset",
  ),
})

export const hasTransactions = ({ log }: StrictPartition): boolean =>
  log.some(({ transaction }) => transaction !== undefined)

/** The records that a consumer gets from an offset on. */
export function listVisibleRecords(
  partition: StrictPartition,
  from: number,
  isolation: StrictIsolation,
): readonly StrictLogEntry[] {
  const rest = partition.log.filter(({ offset }) => offset >= from)
  if (isolation === "read_uncommitted") return rest
  const stable = lastStableOffset(partition)
  return rest.filter(({ offset, transaction }) => offset < stable && transaction?.outcome !== "aborted")
}

/** What a read_committed fetch must not show. `right` is its whole response. */
export function expectHidden(
  partition: StrictPartition,
  from: number,
  right: OffsetValuePairs,
): readonly RuleExpectation<StrictFetchResponse>[] {
  const rest = partition.log.filter(({ offset }) => offset >= from)
  const stable = lastStableOffset(partition)
  const without = (
    rule: StrictRule,
    outcome: StrictTransaction["outcome"],
    entries: readonly StrictLogEntry[],
  ): RuleExpectation<StrictFetchResponse>[] => {
    const values = entries.map(({ value }) => value)
    const isClean = (records: OffsetValuePairs): boolean =>
      !records.some(([at]) => entries.some(({ offset }) => offset === at))
    const description = `without ${values.join(", ")} (${outcome === "open" ? "not stable yet" : outcome})`
    return entries.length === 0 ? [] : [[rule, { records: new FieldMatcher(description, right, isClean) }]]
  }
  const aborted = rest.filter(({ offset, transaction }) => offset < stable && transaction?.outcome === "aborted")
  const unstable = rest.filter(({ offset }) => offset >= stable)
  return [
    ...without(isolationRules["aborted-records-stay-hidden"], "aborted", aborted),
    ...without(isolationRules["open-transactions-stay-hidden"], "open", unstable),
  ]
}

/**
 * Any offset that has the same records below it as Kafka's last stable offset. So a server may have markers of its own. If
 * DeleteRecords has cut into an open transaction, the offset may lie among its deleted records: Kafka 4.4 names the start of the batch.
 */
export function matchStableOffset(partition: StrictPartition): FieldMatcher<number> {
  const stable = lastStableOffset(partition)
  const begin = partition.log.find(({ transaction }) => transaction?.outcome === "open")?.offset ?? stable
  // `begin` is the first record of the oldest open transaction, which is below `stable` only if it was deleted. No unstable record
  // may lie below the given offset, and no record before `begin` at or above it.
  const isAmong = (given: number): boolean =>
    given >= 0 && partition.log.every(({ offset }) => (offset < given ? offset < stable : offset >= begin))
  return new FieldMatcher(String(stable), stable, isAmong)
}
