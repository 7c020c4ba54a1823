import { record } from "./record.ts"
import { shrink } from "./shrink.ts"
import type { DifferenceLocation, DifferenceOf, LockstepSubject, LockstepTypes, RecordingOf } from "./subject.ts"

/** How differences are run again. */
export interface LockstepExamination<T extends LockstepTypes> {
  readonly subject: LockstepSubject<T>
  readonly profile?: string | undefined
  /** How many clusters the shrinking of one difference may start. */
  readonly runs: number
}

/** The part of a recording that leads to some differences. */
function narrowRecording<T extends LockstepTypes>(
  subject: LockstepSubject<T>,
  recording: RecordingOf<T>,
  differences: readonly DifferenceLocation[],
): RecordingOf<T> {
  const last = Math.max(...differences.map(({ round }) => round))
  const rounds = recording.rounds
    .slice(0, last + 1)
    .flatMap((round, at) => subject.narrow(round, at, differences) ?? [])
  return { cluster: recording.cluster, rounds }
}

/** Plays the timelines of all differences on one new cluster, and returns the differences that show again. */
export async function findRecurring<T extends LockstepTypes>(
  { subject, profile }: LockstepExamination<T>,
  recording: RecordingOf<T>,
  differences: readonly DifferenceOf<T>[],
): Promise<readonly DifferenceOf<T>[]> {
  const moves = narrowRecording(subject, recording, differences).rounds.map(subject.moveOf)
  const again = subject.compare(await record(subject, { cluster: recording.cluster, moves: () => moves }), profile)
  return differences.filter((one) =>
    again.differences.some((other) => other.topic === one.topic && subject.symptomOf(other) === subject.symptomOf(one)),
  )
}

/** The shortest recording that was found with the symptom of a difference. */
export async function shrinkRecording<T extends LockstepTypes>(
  { subject, profile, runs }: LockstepExamination<T>,
  recording: RecordingOf<T>,
  difference: DifferenceOf<T>,
): Promise<RecordingOf<T>> {
  const whole = narrowRecording(subject, recording, [difference])
  const recordings = new Map<readonly T["move"][], RecordingOf<T>>()

  async function run(timeline: readonly T["move"][]): Promise<readonly T["move"][] | undefined> {
    const played = await record(subject, { cluster: recording.cluster, moves: () => subject.withVariants(timeline) })
    const [best] = subject
      .compare(played, profile)
      .differences.filter((one) => subject.symptomOf(one) === subject.symptomOf(difference))
      .map((one) => ({ one, own: narrowRecording(subject, played, [one]) }))
      .sort((a, b) => a.own.rounds.length - b.own.rounds.length)
    if (best === undefined) return undefined
    const isOwn = played.rounds
      .slice(0, best.one.round + 1)
      .map((round, at) => subject.narrow(round, at, [best.one]) !== undefined)
    const moves = timeline.filter((_, at) => isOwn[at])
    recordings.set(moves, best.own)
    return moves
  }

  return recordings.get(await shrink(whole.rounds.map(subject.moveOf), { parts: subject.parts, run }, runs)) ?? whole
}
