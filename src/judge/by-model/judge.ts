import { type Follower, newFollower } from "../follow/index.ts"
import type { HistoryEvent, Line } from "../read/line.ts"
import type { ModelledSystem } from "./modelled-system.ts"

/** An answer that is impossible, or that could not be judged. */
export interface Stop<E extends HistoryEvent, S> {
  readonly verdict: "impossible" | "undecided"
  readonly line: Line<E>
  readonly part: string
  /** The states before the line. */
  readonly states: readonly S[]
}

export interface JudgeOptions {
  /** The most states that may be possible at one line. */
  readonly statesMax?: number
}

/** Judges a history line by line. Every part of the system is followed by itself. */
export interface Judge<E extends HistoryEvent, S> {
  /** Returns the first answer that is impossible. After that the judge takes no more lines. */
  add(line: Line<E>): Stop<E, S> | undefined
  /** Judges the end of the history. */
  end(): Stop<E, S> | undefined
  /** Parts that could not be judged to their end. */
  undecided(): readonly Stop<E, S>[]
  /** The parts that the lines were about, with the states that explain them. */
  parts(): readonly { readonly part: string; readonly states: readonly S[] }[]
}

export function newJudge<E extends HistoryEvent, C, S extends object>(
  system: ModelledSystem<E, C, S>,
  config: C,
  { statesMax }: JudgeOptions = {},
): Judge<E, S> {
  const followers = new Map<string, Follower<S, Line<E>>>()
  const undecided = new Map<string, Stop<E, S>>()
  let lastNumber = 0
  /** Lines that concern every part, for those that appear later. */
  const forAll: Line<E>[] = []

  function followerOf(part: string): Follower<S, Line<E>> {
    const known = followers.get(part)
    if (known !== undefined) return known
    const options = statesMax === undefined ? {} : { statesMax }
    const follower = newFollower(system.model(config, part), system.observer(config, part), options)
    for (const line of forAll) follower.add(line)
    followers.set(part, follower)
    return follower
  }

  function judge(line: Line<E>): Stop<E, S> | undefined {
    const parts = system.partsOf(line)
    if (parts === "all") forAll.push(line)
    for (const part of parts === "all" ? followers.keys() : parts) {
      if (undecided.has(part)) continue
      const follower = followerOf(part)
      const verdict = follower.add(line)
      if (verdict === "explained") continue
      const stop = { verdict, line, part, states: follower.states() }
      if (verdict === "impossible") return stop
      undecided.set(part, stop)
    }
    return undefined
  }

  return {
    add(line) {
      lastNumber = line.number
      return judge(line)
    },
    end: () => (system.end ? judge({ number: lastNumber, event: system.end }) : undefined),
    undecided: () => [...undecided.values()],
    parts: () => [...followers].map(([part, follower]) => ({ part, states: follower.states() })),
  }
}
