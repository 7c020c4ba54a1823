import type { Tape } from "../recording/tape.ts"
import { type Counts, countsOf } from "./counts.ts"
import { type Difference, eventName, seenIn, storyOf } from "./difference.ts"
import type { Rules } from "./instance.ts"
import { followTopics, type Result } from "./topics.ts"

export interface CompareOptions extends Rules {
  /** Selects the topics to follow. Default: all. */
  readonly topics?: (name: string) => boolean
}

export interface Comparison {
  readonly counts: Counts
  /** In the order of their rounds. */
  readonly differences: readonly Difference[]
}

/** The topics of a recording, in the order of their first requests. */
export const topicsOf = (tape: Tape): readonly string[] => [
  ...new Set(tape.rounds.flatMap(({ requests = {} }) => Object.keys(requests))),
]

/** Runs the model along a recording, and compares after each round. Each topic has its own model, until its state first differs. */
export function compareTape(tape: Tape, { topics: isWanted = () => true, ...rules }: CompareOptions = {}): Comparison {
  const all = topicsOf(tape)
  const topics = all.filter(isWanted)
  const results = followTopics(tape, topics, rules)
  const ofTopics = results.flatMap((result) => differenceIn(tape, result))
  const lockOuts = topics.length === all.length ? unexplainedLockOuts(tape, results) : []
  const differences = [...ofTopics, ...lockOuts].sort((a, b) => a.round - b.round)
  return { counts: countsOf(results), differences }
}

function differenceIn({ rounds }: Tape, { topic, scene: { round, index }, followed }: Result): readonly Difference[] {
  if (followed?.mismatch === undefined) return []
  const { mismatch, model } = followed
  const story = storyOf(rounds.slice(0, index + 1), topic)
  return [
    { ...mismatch, topic, round: index, event: eventName(round, topic), real: seenIn(round, topic), model, story },
  ]
}

/** The model of some topic must lock out each broker that Kafka locks out. */
const unexplainedLockOuts = ({ rounds }: Tape, results: readonly Result[]): readonly Difference[] =>
  rounds.flatMap((round, index): readonly Difference[] => {
    const { lockedOut = [] } = round
    if (lockedOut.length === 0) return []
    const locksOut = results.flatMap(({ scene, followed }) => (scene.index === index ? (followed?.locksOut ?? []) : []))
    if (lockedOut.every((broker) => locksOut.includes(broker))) return []
    const real = { lockedOut }
    const model = { lockedOut: [...new Set(locksOut)] }
    const where = { topic: null, round: index, event: eventName(round, ""), story: rounds.slice(0, index + 1) }
    return [{ kind: "state", fields: ["lockedOut"], real, model, ...where }]
  })
