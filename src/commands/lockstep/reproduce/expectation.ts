import type { BrokerId, DataPlane } from "../../../model/broker/index.ts"
import { type Mismatch, mismatchOf, type Seen, seenIn } from "../instance/difference.ts"
import { lockedOutIn, partitionViews } from "../instance/view.ts"
import { ofTopic } from "../recording/changes.ts"
import type { Round } from "../recording/tape.ts"
import type { StagedRound } from "./plan.ts"
import type { Setting } from "./setting.ts"

/** What a client would see of the model's cluster. It cannot read the logs of `silent` brokers. */
export function observed(
  setting: Setting,
  state: DataPlane,
  silent: readonly BrokerId[] = [],
): Required<Pick<Round, "topics" | "lockedOut">> {
  const lockedOut = lockedOutIn(setting, state, silent)
  const topics = Object.keys(setting.config.kafka.topics).flatMap((topic) => {
    const views = partitionViews(setting, state, topic, [...lockedOut, ...silent])
    return views === undefined ? [] : [[topic, views] as const]
  })
  return { topics: Object.fromEntries(topics), lockedOut }
}

/** How Kafka differs from the model in one topic. */
export interface Deviation extends Mismatch {
  /** Empty if there is no topic. */
  readonly topic: string
  readonly real: Seen
  readonly model: Seen
}

/**
 * Compares a real round with the expected one. Leader epochs are left out, because the real cluster reaches the start state by
 * other steps. So is the controller, which a race decides. Without a quorum, only the responses can be compared.
 */
export function deviations(real: StagedRound, expected: StagedRound): readonly Deviation[] {
  const isDescribed = real.topics !== undefined && expected.topics !== undefined
  const seen = (round: StagedRound, topic: string): Seen =>
    isDescribed
      ? { ...seenIn(round, topic), answer: answersIn(round, topic), controller: undefined }
      : { answer: answersIn(round, topic), lockedOut: [] }
  const topics = Object.keys({ ...expected.topics, ...real.topics, ...expected.answers })
  return (topics.length > 0 ? topics : [""]).flatMap((topic) => {
    const sides = { real: seen(real, topic), model: seen(expected, topic) }
    const mismatch = mismatchOf(sides.real, sides.model)
    return mismatch === undefined || mismatch.kind === "epoch" ? [] : [{ ...mismatch, topic, ...sides }]
  })
}

function answersIn({ answers, late = {} }: StagedRound, topic: string): string | undefined {
  const earlier = Object.entries(late).map(([record, answer]) => `${answer} for record ${record}`)
  return [ofTopic(answers, topic) ?? [], earlier].flat().join(", ") || undefined
}
