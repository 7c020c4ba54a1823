// The rules about a group's committed offsets: the coordinator returns only offsets that somebody committed, and after
// all faults it does not return one that a later acknowledged commit has replaced.

import { groupBy } from "../../../../../support/collections.ts"
import { endOf, isAborted, isCommitted } from "../facts.ts"
import type { FetchedGroupOffset, ObservedCommit, ObservedGroupOffsets } from "../groups.ts"
import type { KafkaCheckerState } from "../partition.ts"

/** Whether a coordinator can have had a commit when it answered. */
export const canBeFetched = ({ by, transaction }: ObservedCommit, fetched: Pick<FetchedGroupOffset, "by">): boolean =>
  by[0] < endOf(fetched.by) &&
  (transaction === undefined || (!isAborted(transaction) && (transaction.commit?.[0] ?? 0) < endOf(fetched.by)))

/**
 * `committed` returns only offsets that were sent. If only one transaction can have sent the offset, the response shows
 * that this transaction is committed.
 */
export function checkFetchedOffsets(
  { violations, settings }: KafkaCheckerState,
  { commits, fetched, partition }: ObservedGroupOffsets,
): void {
  if (settings.otherProducers) return
  const byOffset = groupBy(commits, ({ offset }) => offset)
  for (const one of fetched) {
    if (one.offset === -1) continue
    const same: readonly ObservedCommit[] = byOffset.get(one.offset) ?? []
    const source = same.find((commit) => canBeFetched(commit, one))
    if (source === undefined) {
      const early = same.find(({ by }) => by[0] < endOf(one.by))
      const outcome = early?.transaction?.outcome
      const matters = [early?.transaction?.begin, early?.by, outcome?.is === "aborted" ? outcome.by : undefined, one.by]
      violations.add({ property: "committed-offsets-were-sent", part: partition.name, matters })
    } else if (source.transaction !== undefined && !same.some((other) => other !== source && canBeFetched(other, one)))
      source.transaction.outcome ??= { is: "visible", by: one.by }
  }
}

/** The line at which both an offset commit and the commit of its transaction, if it has one, have ended. */
export const settledAt = ({ by, transaction }: ObservedCommit): number =>
  Math.max(endOf(by), endOf(transaction?.commit ?? by))

/**
 * Once the faults have ended, a group must not return an offset whose commit was acknowledged before another
 * acknowledged commit was sent. Until then, a replaced coordinator may return an old one. The deletion of a topic
 * deletes its offsets.
 */
export function checkFinalOffsets(
  { violations, settings }: KafkaCheckerState,
  { commits, fetched, partition }: ObservedGroupOffsets,
): void {
  if (settings.uncleanElection || partition.deletions.length > 0) return
  const byOffset = groupBy(commits, ({ offset }) => offset)
  const settled = commits
    .filter(({ isAcknowledged, transaction }) => isAcknowledged && isCommitted(transaction))
    .sort((a, b) => settledAt(b) - settledAt(a))
  // Of the responses with one offset, the last is the hardest to explain.
  const finals = new Map(fetched.filter(({ isFinal }) => isFinal).map((one) => [one.offset, one]))
  // A client that retries has the response to its last copy, and an earlier one may still be under way.
  const mayComeLate = ({ isAcknowledged, transaction }: ObservedCommit): boolean =>
    !isAcknowledged || (settings.retries && transaction === undefined)
  let newest: ObservedCommit | undefined
  for (const final of [...finals.values()].sort((a, b) => a.by[0] - b.by[0])) {
    const { offset, by } = final
    for (let next = settled.at(-1); next !== undefined && settledAt(next) < by[0]; next = settled.at(-1)) {
      if (next.by[0] > (newest?.by[0] ?? 0)) newest = next
      settled.pop()
    }
    if (newest === undefined || (settings.otherProducers && offset !== -1)) continue
    const same = byOffset.get(offset)?.filter((one) => canBeFetched(one, final)) ?? []
    const [replacedAt] = newest.by
    if (same.some((one) => mayComeLate(one) || endOf(one.by) >= replacedAt)) continue
    const outcome = newest.transaction?.outcome
    violations.add({
      property: outcome?.is === "visible" ? "one-outcome" : "acknowledged-offsets-survive",
      part: partition.name,
      matters: [same.at(-1)?.by, newest.by, outcome?.by, by],
      allowed: `offset ${newest.offset}`,
    })
  }
}
