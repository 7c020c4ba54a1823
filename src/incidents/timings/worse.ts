// What makes one timing worse than another, in an operator's eyes.

import type { Loss } from "../result/losses.ts"
import { listWorseTroubles } from "../result/trouble.ts"
import type { Ending } from "../run/run-incident.ts"

export type Harm = "loss" | "outage"

/** Records get their numbers as they are sent, so only their counts can be compared between timings. */
function countLosses({ lost, lostTopics }: Ending): readonly number[] {
  const count = (...kinds: readonly Loss["was"][]): number => lost.filter(({ was }) => kinds.includes(was)).length
  const promised = count("acknowledged with acks=all", "committed in a transaction", "read by a consumer")
  return [promised, promised + count("acknowledged with acks=1"), count("committed by ZooKeeper"), lostTopics.length]
}

/** The ways in which a run has ended worse than the settled one. */
export function listHarms(ending: Ending, settled: Ending): readonly Harm[] {
  const usual = countLosses(settled)
  const losesMore = countLosses(ending).some((count, kind) => count > (usual[kind] ?? 0))
  const hasOutage = listWorseTroubles(ending.troubles, settled.troubles).length > 0
  return [...(losesMore ? (["loss"] as const) : []), ...(hasOutage ? (["outage"] as const) : [])]
}

/** The properties whose violation a client or an administrator sees. All others are about Kafka's internal state. */
export const visibleProperties: readonly string[] = [
  // Records
  "acknowledged-records-survive",
  "acknowledged-records-are-durable",
  "acknowledgements-need-min-insync-replicas",
  "consumers-read-what-stays",
  "consumers-notice-truncation",
  "consumers-skip-nothing",
  "latest-offsets-never-fall",
  "idempotent-records-appear-once",
  "records-keep-their-order",
  "clients-do-not-fail",
  // Transactions, and the applications on them
  "one-outcome",
  "only-committed-is-visible",
  "commits-survive",
  "stable-reads",
  "successors-fence",
  "processed-once",
  "groups-skip-nothing",
  // Metadata
  "committed-metadata-stays",
  "committed-metadata-is-durable",
  "deleted-topics-stay-deleted",
  // ZooKeeper
  "no-split-brain-in-zookeeper",
  "acknowledged-writes-survive",
  "acknowledged-writes-are-durable",
  "writes-keep-their-order",
  "clients-never-go-back",
  "syncs-are-fresh",
  "sequential-names-are-new",
  "watches-fire-once-and-first",
  "one-client-holds-the-lock",
  // Outages that outlast the faults
  "partitions-get-leaders",
  "partitions-come-back",
  "partitions-are-led",
  "clients-recover",
  "writes-go-on",
  "reads-go-on",
  "reassignments-complete",
  "deletions-complete",
  "transactions-end",
  "commits-become-visible",
  "every-input-is-processed",
  "majorities-have-a-leader",
  "ensemble-recovers",
]
