import type { ClusterShape, LockstepMove, RecordedRound } from "../../../src/driver/instance/recording.ts"
import { RealCluster } from "../../../tools/real/cluster/real-cluster.ts"
import { statusesAfter, whyUnrunnable } from "../../../tools/real/cluster/runnable.ts"
import { compareRecording, type RecordingComparison } from "../../../tools/real/compare/compare.ts"
import { signatureOf } from "../../../tools/real/compare/difference.ts"
import { formatComparisonLines, formatDifferenceLines } from "../../../tools/real/compare/report.ts"
import { readRecording } from "../../../tools/real/recording/read.ts"
import { formatRecording } from "../../../tools/real/recording/write.ts"
import { findOutages } from "../shrink.ts"
import type { DifferenceLocation, LockstepSubject } from "../subject.ts"
import { generateEpisode } from "./generate.ts"
import { withVariants } from "./variants.ts"

export interface KafkaLockstepTypes {
  readonly shape: ClusterShape
  readonly move: LockstepMove
  readonly round: RecordedRound
  readonly comparison: RecordingComparison
}

/** Kafka in either mode. Many timelines share a cluster, each as a topic. */
export const kafka: LockstepSubject<KafkaLockstepTypes> = {
  start: (shape) => RealCluster.start(shape),
  whyUnplayable: (shape, before, move) =>
    move.server?.is === "cut" && !shape.hasRelays
      ? 'a cut needs "hasRelays":true in `cluster`'
      : whyUnrunnable(statusesAfter(shape, before), move),
  // One topic then keeps a broker from all others.
  isLast: ({ lockedOut = [] }) => lockedOut.length > 0,
  draw: generateEpisode,
  read: readRecording,
  text: formatRecording,
  compare: (recording, profile) => compareRecording(recording, profile === undefined ? {} : { profile }),
  symptomOf: signatureOf,
  describeDifference: formatDifferenceLines,
  report: formatComparisonLines,
  moveOf: ({ server, requests }) => (server === undefined ? { requests } : { server }),
  narrow,
  parts: findOutages,
  withVariants,
}

/** The same with longer or shorter sessions. */
export const kafkaWith = (sessionSeconds: number | undefined): LockstepSubject<KafkaLockstepTypes> =>
  sessionSeconds === undefined
    ? kafka
    : { ...kafka, start: (shape) => RealCluster.start(shape, { sessionMs: 1000 * sessionSeconds }) }

function narrow(
  round: RecordedRound,
  index: number,
  differences: readonly DifferenceLocation[],
): RecordedRound | undefined {
  if (differences.some(({ topic }) => topic === null)) return round
  const only = <T>(byTopic: Readonly<Record<string, T>> = {}): Record<string, T> =>
    Object.fromEntries(Object.entries(byTopic).filter(([name]) => differences.some(({ topic }) => topic === name)))
  const seen = round.topics && { topics: only(round.topics) }
  if (round.server !== undefined) return { ...round, ...seen }
  const requests = only(round.requests)
  const isNeeded = Object.keys(requests).length > 0 || differences.some((one) => one.round === index)
  return isNeeded ? { ...round, ...seen, requests, answers: only(round.answers) } : undefined
}
