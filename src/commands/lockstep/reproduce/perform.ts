import { sameData } from "../../../engine/data.ts"
import type { Round } from "../recording/tape.ts"
import { type Deviation, deviations } from "./expectation.ts"
import { type Cue, type Obstacle, obstacle, type Plan, type StagedRound } from "./plan.ts"

/** The three outcomes of running a trace on real servers. */
export type Staged =
  | { readonly answer: "reproduced"; readonly shown: string }
  | { readonly answer: "differs"; readonly cue: Cue; readonly deviations: readonly Deviation[] }
  | Obstacle

/** A cue, and what the real cluster made of it. */
export interface Played {
  readonly cue: Cue
  readonly round: StagedRound
}

/** Plays the cues of a plan, and compares after each. `onRound` sees every round, also one that differs. */
export async function perform(
  plan: Plan,
  play: (cue: Cue) => Promise<Round>,
  onRound: (played: Played) => void,
): Promise<Staged> {
  const rounds: Round[] = []
  let { cues } = plan
  for (let cue = cues[0]; cue !== undefined; cue = cues[rounds.length]) {
    const round = await play(cue)
    rounds.push(round)
    onRound({ cue, round })
    const found = deviationsAt(cue, round)
    if (found.length === 0) continue
    const others = plan.along?.(rounds)
    if (others === undefined || !agreeWith(others, rounds)) return { answer: "differs", cue, deviations: found }
    cues = others
  }
  const shown = plan.symptom(rounds)
  if (shown !== null) return { answer: "reproduced", shown }
  return obstacle(cues.at(-1)?.step ?? null, "No server could describe the real cluster after the last event.")
}

const deviationsAt = ({ expected }: Cue, round: Round): readonly Deviation[] =>
  expected === undefined ? [] : deviations(round, expected)

const isPlayed = ({ move }: Cue, round: Round): boolean =>
  sameData(move.server ?? move.requests, round.server ?? round.requests)

const agreeWith = (cues: readonly Cue[], rounds: readonly Round[]): boolean =>
  rounds.every((round, index) => {
    const cue = cues[index]
    return cue !== undefined && isPlayed(cue, round) && deviationsAt(cue, round).length === 0
  })
