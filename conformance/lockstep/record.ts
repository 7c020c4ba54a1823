import type { LockstepSubject, LockstepTypes, RecordingOf } from "./subject.ts"

/** What to play. `moves` receives the rounds so far, as a list that grows. */
export interface LockstepScript<T extends LockstepTypes> extends Omit<RecordingOf<T>, "rounds"> {
  moves(rounds: readonly T["round"][]): Iterable<T["move"]>
}

/** Plays a script on a new cluster. `onRound` receives the recording after each round, so a run that is aborted keeps it. */
export async function record<T extends LockstepTypes>(
  subject: LockstepSubject<T>,
  { moves, ...head }: LockstepScript<T>,
  onRound: (recording: RecordingOf<T>) => void = () => {},
): Promise<RecordingOf<T>> {
  const rounds: T["round"][] = []
  const recording = { ...head, rounds }
  const real = await subject.start(head.cluster)
  try {
    for (const move of moves(rounds)) {
      const round = await real.perform(move)
      rounds.push(round)
      onRound(recording)
      if (subject.isLast(round)) break
    }
  } finally {
    await real.close()
  }
  return recording
}
