import { type Comparison, compareTape } from "../../../src/commands/lockstep/instance/compare.ts"
import { signatureOf } from "../../../src/commands/lockstep/instance/difference.ts"
import { comparisonLines, differenceLines } from "../../../src/commands/lockstep/instance/report.ts"
import { statusesAfter, whyUnplayable } from "../../../src/commands/lockstep/real/playable.ts"
import { RealCluster } from "../../../src/commands/lockstep/real/real-cluster.ts"
import { readTape } from "../../../src/commands/lockstep/recording/read.ts"
import type { ClusterShape, Move, Round } from "../../../src/commands/lockstep/recording/tape.ts"
import { tapeText } from "../../../src/commands/lockstep/recording/write.ts"
import { outagesOf } from "../shrink.ts"
import type { Place, Subject } from "../subject.ts"
import { drawEpisode } from "./draw.ts"
import { withVariants } from "./variants.ts"

export interface KafkaTypes {
  readonly shape: ClusterShape
  readonly move: Move
  readonly round: Round
  readonly comparison: Comparison
}

/** Kafka in either mode. Many timelines share a cluster, each as a topic. */
export const kafka: Subject<KafkaTypes> = {
  start: (shape) => RealCluster.start(shape),
  whyUnplayable: (shape, before, move) => whyUnplayable(statusesAfter(shape, before), move),
  // One topic then keeps a broker from all others.
  isLast: ({ lockedOut = [] }) => lockedOut.length > 0,
  draw: drawEpisode,
  read: readTape,
  text: tapeText,
  compare: (tape, profile) => compareTape(tape, profile === undefined ? {} : { profile }),
  symptomOf: signatureOf,
  tell: differenceLines,
  report: comparisonLines,
  moveOf: ({ server, requests }) => (server === undefined ? { requests } : { server }),
  narrow,
  parts: outagesOf,
  withVariants,
}

/** The same with longer or shorter sessions. */
export const kafkaWith = (sessionSeconds: number | undefined): Subject<KafkaTypes> =>
  sessionSeconds === undefined
    ? kafka
    : { ...kafka, start: (shape) => RealCluster.start(shape, { sessionMs: 1000 * sessionSeconds }) }

function narrow(round: Round, index: number, differences: readonly Place[]): Round | undefined {
  if (differences.some(({ topic }) => topic === null)) return round
  const only = <T>(byTopic: Readonly<Record<string, T>> = {}): Record<string, T> =>
    Object.fromEntries(Object.entries(byTopic).filter(([name]) => differences.some(({ topic }) => topic === name)))
  const seen = round.topics && { topics: only(round.topics) }
  if (round.server !== undefined) return { ...round, ...seen }
  const requests = only(round.requests)
  const isNeeded = Object.keys(requests).length > 0 || differences.some((one) => one.round === index)
  return isNeeded ? { ...round, ...seen, requests, answers: only(round.answers) } : undefined
}
