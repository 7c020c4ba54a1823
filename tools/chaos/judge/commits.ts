import { type KafkaRunEvent, type KafkaRunEvents, listUsed } from "./events.ts"
import type { InputRecordEvent } from "./ledger.ts"
import type { KafkaRunState } from "./run-state.ts"
import { inferenceOf } from "./specification.ts"

/*
 * Notices a consumer that has stopped committing, although `commits-catch-up` is not enabled.
 *
 * A run ends as soon as each input has its output. A healthy consumer has often not committed by then, and waiting for it
 * in every run would slow the check down. So a run waits only if there is a sign of trouble: the last commit was
 * rejected, or a commit is overdue at the pace that the application showed without faults. The first run waits too,
 * because its commits are the evidence that enables the property.
 */

/** Longer than the usual interval of automatic commits. */
export const autoCommitSeconds = 6
/** A commit is overdue after this multiple of the usual gap. The margin is for gaps of almost 0. */
const overdue = { gaps: 2, marginSeconds: 0.5 }

/** The inputs that no commit has covered before the event with this number. */
export function listUncommitted(
  { events, inputs, exempt }: KafkaRunState,
  before: number,
): readonly InputRecordEvent[] {
  const committed = new Map(
    events.commit.filter(({ number }) => number < before).map(({ partition, to }) => [partition, to]),
  )
  return inputs.filter(
    ({ id, place }) => place && !exempt.has(id) && place.offset >= (committed.get(place.partition) ?? 0),
  )
}

/** The uncommitted inputs that violate `commits-catch-up`, if they stay so. */
export function listOverdue(run: KafkaRunState, before: number): readonly InputRecordEvent[] {
  const uncommitted = listUncommitted(run, before)
  return uncommitted.length > (inferenceOf(run.spec, "commits-catch-up")?.commitSlack ?? 0) ? uncommitted : []
}

/** The rejected commits since a committed offset last changed. */
export function listRejectedCommits({ error, commit }: KafkaRunEvents): readonly KafkaRunEvent<"error">[] {
  const lastCommit = commit.at(-1)?.number ?? -1
  return error.filter(({ api, number }) => api.endsWith("OffsetCommit") && number > lastCommit)
}

/** How many seconds a run that has caught up should still wait for commits. */
export function chooseCommitWait(run: KafkaRunState, now: number): number {
  const { events, spec, stored } = run
  const uncommitted = new Set(listUncommitted(run, Number.POSITIVE_INFINITY).map(({ id }) => id))
  if (uncommitted.size === 0 || inferenceOf(spec, "commits-catch-up")) return 0
  if (events.fault.length === 0) {
    const mayBeEvidence = !spec.profile && !spec.skipProperties?.includes("commits-catch-up")
    return mayBeEvidence && listUsed(events, "commits").length > 0 ? autoCommitSeconds : 0
  }
  const gap = spec.profile?.longestCommitGap
  const dueSeconds = gap === undefined ? undefined : overdue.gaps * gap + overdue.marginSeconds
  const oldest = stored.find(({ ids }) => ids.some((id) => uncommitted.has(id)))
  const isOverdue = dueSeconds !== undefined && oldest !== undefined && now - oldest.output.at > dueSeconds
  return isOverdue || listRejectedCommits(events).length > 0 ? autoCommitSeconds : 0
}
