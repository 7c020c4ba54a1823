import { findOutages } from "../shrink.ts"
import type { LockstepSubject } from "../subject.ts"
import { compareEnsemble, type EnsembleComparison } from "./compare.ts"
import { generateEnsembleEpisode, generateEnsemblePartitions } from "./generate.ts"
import { RealEnsemble } from "./real.ts"
import {
  cutAfter,
  type EnsembleMove,
  type EnsembleRecording,
  type EnsembleRound,
  formatEnsembleRecording,
  readEnsembleRecording,
  runningAfter,
} from "./recording.ts"
import { describeDifference, report, symptomOf } from "./report.ts"

export interface ZooKeeperLockstepTypes {
  readonly shape: EnsembleRecording["cluster"]
  readonly move: EnsembleMove
  readonly round: EnsembleRound
  readonly comparison: EnsembleComparison
}

/** ZooKeeper alone. Every write can change the next election, so timelines never share an ensemble. */
export const zooKeeperAlone: LockstepSubject<ZooKeeperLockstepTypes> = {
  start: (shape) => RealEnsemble.start(shape),
  whyUnplayable,
  isLast: () => false,
  draw: (chance, { servers }, { faults, cuts }, rounds) =>
    cuts
      ? generateEnsemblePartitions(chance, servers, cuts, rounds)
      : generateEnsembleEpisode(chance, servers, faults, rounds),
  read: readEnsembleRecording,
  text: formatEnsembleRecording,
  compare: (recording, profile) => compareEnsemble(recording, profile === undefined ? {} : { profile }),
  moveOf: ({ answer: _, serving: __, ...move }) => move,
  symptomOf,
  describeDifference,
  report,
  narrow: (round) => round,
  parts: (timeline) => [
    ...findOutages(timeline),
    ...timeline.filter(({ server }) => server === undefined).map((move) => [move]),
  ],
  withVariants: (timeline) => timeline,
}

function whyUnplayable(
  { servers, hasRelays }: EnsembleRecording["cluster"],
  before: readonly EnsembleMove[],
  { server, write }: EnsembleMove,
): string | undefined {
  const id = server?.id ?? write?.at ?? 0
  const highest = Math.max(id, write?.at ?? 0)
  if (highest > servers) return `there is no server ${highest}`
  const cut = cutAfter(before)
  if (server?.is === "heal") return cut.includes(id) ? undefined : `server ${id} is not cut off`
  if (server?.is === "cut") {
    if (!hasRelays) return 'a cut needs "hasRelays":true in `cluster`'
    if (cut.includes(id)) return `server ${id} is cut off already`
    return 2 * (cut.length + 1) > servers ? "at most half of the servers can be cut off" : undefined
  }
  const isUp = runningAfter(before).includes(id)
  return server?.is === (isUp ? "start" : "kill") ? `server ${id} is ${isUp ? "up" : "down"}` : undefined
}
