import { basename, join } from "node:path"
import { QuorateError } from "../../src/support/errors.ts"
import { chanceFrom } from "./chance.ts"
import type { LockstepCommandOptions } from "./options.ts"
import { LockstepSession } from "./session.ts"
import type { LockstepSubject, LockstepTypes, RecordingOf } from "./subject.ts"

type Print = (line: string) => void

/** `record`: one episode for each seed, each on a new cluster, until the time is over. Returns the exit code. */
export async function recordSeeds<T extends LockstepTypes>(
  subject: LockstepSubject<T>,
  shapeOf: (seed: number) => T["shape"],
  options: LockstepCommandOptions,
  print: Print,
): Promise<number> {
  const session = new LockstepSession({ subject, ...options }, print)
  const end = performance.now() + options.minutes * 60_000
  for (let seed = options.seed; seed < options.seed + options.episodes && performance.now() < end; seed += 1) {
    const cluster = shapeOf(seed)
    const moves = (rounds: readonly T["round"][]) =>
      until(end, subject.draw(chanceFrom(seed), cluster, options, rounds))
    const name = [cluster.release, cluster.mode ?? [], seed].flat().join("-")
    await session.record({ cluster, seed, moves }, join(options.out, name))
  }
  return session.finish()
}

function* until<Move>(end: number, moves: Iterable<Move>): Generator<Move> {
  for (const move of moves) {
    yield move
    if (performance.now() > end) return
  }
}

/** `play`, `examine` and `compare`. Returns the exit code. */
export async function useFiles<T extends LockstepTypes>(
  subject: LockstepSubject<T>,
  files: readonly string[],
  { command, out, profile, runs }: LockstepCommandOptions,
  print: Print,
): Promise<number> {
  const session = new LockstepSession({ subject, profile, runs: command === "compare" ? 0 : runs }, print)
  for (const [file, recording] of files.map((file) => [file, readPlayable(subject, file)] as const)) {
    const name = file.replace(/\.jsonl(\.gz)?$/, "")
    const moves = () => recording.rounds.map(subject.moveOf)
    if (command === "play")
      await session.record({ cluster: recording.cluster, moves }, join(out, `${basename(name)}-played`))
    else await session.examine(recording, name)
  }
  return session.finish()
}

function readPlayable<T extends LockstepTypes>(subject: LockstepSubject<T>, file: string): RecordingOf<T> {
  const recording = subject.read(file)
  const moves = recording.rounds.map(subject.moveOf)
  for (const [at, move] of moves.entries()) {
    const obstacle = subject.whyUnplayable(recording.cluster, moves.slice(0, at), move)
    if (obstacle !== undefined)
      throw new QuorateError("BAD_TRACE", `${file}:${at + 2}: this move cannot be played: ${obstacle}`)
  }
  return recording
}
