import { sameData } from "../../../src/engine/data.ts"
import { initialState } from "../../../src/engine/index.ts"
import { createModel, EnsembleInstance, type EnsembleRuleOverrides } from "./instance.ts"
import type { EnsembleRecording, EnsembleRound } from "./recording.ts"
import { cutAfter } from "./recording.ts"

export interface EnsembleDifference {
  readonly round: number
  /** The rounds up to here. */
  readonly timeline: readonly EnsembleRound[]
  readonly real: EnsembleRound
  readonly model: EnsembleRound
}

export interface EnsembleComparison {
  readonly events: number
  readonly differences: readonly EnsembleDifference[]
}

/**
 * The model follows a recording until its first difference. The sizes of files decide whether a leader sends its log or its tree.
 * The model has no sizes, so it keeps the states after both, as long as they agree with the recording.
 */
export function compareEnsemble(recording: EnsembleRecording, rules: EnsembleRuleOverrides = {}): EnsembleComparison {
  const sendsLog = createModel(recording, rules)
  const sendsTree = createModel(recording, { logOnDisk: "tooLarge", ...rules })
  let states = [initialState(sendsLog)]
  for (const [round, real] of recording.rounds.entries()) {
    const tried = states.flatMap((state) => [
      new EnsembleInstance(sendsLog, state),
      new EnsembleInstance(sendsTree, state),
    ])
    const cut = cutAfter(recording.rounds.slice(0, round + 1))
    const seen = tried.map((instance) => instance.perform(real, cut))
    states = distinct(tried.filter((_, at) => sameData(seen[at], real)).map(({ state }) => state))
    const [model = real] = seen
    if (states.length > 0) continue
    return { events: round + 1, differences: [{ round, timeline: recording.rounds.slice(0, round + 1), real, model }] }
  }
  return { events: recording.rounds.length, differences: [] }
}

const distinct = <T>(all: readonly T[]): T[] =>
  all.filter((one, at) => all.findIndex((other) => sameData(other, one)) === at)
