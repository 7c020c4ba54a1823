// Compares the ending of a timing with that of the settled run. A timing is worse if it loses more, or ends in an
// outage that the settled run does not have.

import type { Ending } from "../judge/judge-incident.ts"
import type { Loss } from "../judge/losses/losses.ts"
import { listWorseTroubles } from "../judge/troubles/trouble.ts"

export type Harm = "loss" | "outage"

/**
 * Records get their numbers as they are sent, so only their counts can be compared between timings. The second count
 * includes the first, so a timing is not worse if it loses a record with acks=1 in place of a guaranteed one.
 */
function countLosses({ lost, lostTopics }: Ending): readonly number[] {
  const count = (...kinds: readonly Loss["was"][]): number => lost.filter(({ was }) => kinds.includes(was)).length
  const guaranteed = count("acknowledged with acks=all", "committed in a transaction", "read by a consumer")
  return [
    guaranteed,
    guaranteed + count("acknowledged with acks=1"),
    count("committed by ZooKeeper"),
    lostTopics.length,
  ]
}

/** The ways in which a run has ended worse than the settled one. */
export function listHarms(ending: Ending, settled: Ending): readonly Harm[] {
  const usual = countLosses(settled)
  const losesMore = countLosses(ending).some((count, kind) => count > (usual[kind] ?? 0))
  const hasOutage = listWorseTroubles(ending.troubles, settled.troubles).length > 0
  return [...(losesMore ? (["loss"] as const) : []), ...(hasOutage ? (["outage"] as const) : [])]
}
