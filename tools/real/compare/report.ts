// The text that reports a comparison of recordings with the model.

import { groupBy } from "../../../src/support/collections.ts"
import type { RecordingComparison } from "./compare.ts"
import { sumCounts } from "./counts.ts"
import { type LockstepDifference, observeTopic, signatureOf } from "./difference.ts"
import { formatObservation, formatTimeline } from "./format.ts"

/** The differences of some recordings, the most frequent first and each with its shortest timeline. Then the totals. */
export function formatComparisonLines(comparisons: readonly RecordingComparison[]): readonly string[] {
  const differences = comparisons.flatMap((comparison) => comparison.differences)
  const groups = [...groupBy(differences, signatureOf)].sort(([, a], [, b]) => b.length - a.length)
  const lines = groups.flatMap(([signature, group]) => {
    const shortest = group.reduce((best, one) => (one.timeline.length < best.timeline.length ? one : best))
    return [`${group.length} × ${signature}`, ...formatDifferenceLines(shortest).map((line) => `  ${line}`), ""]
  })
  return [...lines, ...formatTotalLines(comparisons)]
}

/** The timeline of a difference, and what each side showed in the end. */
export function formatDifferenceLines({ topic, round, timeline, real, model }: LockstepDifference): readonly string[] {
  const shown = topic === null ? timeline.filter(({ server }) => server !== undefined) : timeline
  return [
    `${topic === null ? "All topics" : `Topic ${topic}`}, up to round ${round + 1}:`,
    ...formatTimeline(shown, (one) => observeTopic(one, topic ?? "")).map((line) => `  ${line}`),
    `Kafka: ${formatObservation(real)}`,
    `Model: ${formatObservation(model)}`,
  ]
}

/** What was compared, and how often it differed. */
function formatTotalLines(comparisons: readonly RecordingComparison[]): readonly string[] {
  const counts = sumCounts(comparisons.map((comparison) => comparison.counts))
  const { topics, events, changing, distinct, ofServers, dropped, unseen } = counts
  const kinds = comparisons.flatMap(({ differences }) => differences.map(({ kind }) => kind))
  const countKind = (kind: LockstepDifference["kind"]): number => kinds.filter((one) => one === kind).length
  const share = (of: number): string => ((1000 * countKind("state")) / Math.max(of, 1)).toFixed(2)
  return [
    `Compared ${events} events on ${topics} topics. ${changing} changed their topic. A server event counts once for each topic.`,
    `If it counts once for all topics, there are ${distinct} events, ${ofServers} of them server events.`,
    `The state differs after ${countKind("state")}: ${share(events)} in 1,000 events, or ${share(distinct)} by the second count.`,
    `Only the response differs after ${countKind("answer")}, and only a leader epoch after ${countKind("epoch")}.`,
    `The model needed a schedule other than the fair one ${counts.otherSchedule} times, and ${counts.otherScheduleForEpoch} more for a leader epoch.`,
    `Not compared: ${dropped} events after their topic had differed, and the state after ${unseen} events at which no server could describe the cluster.`,
  ]
}
