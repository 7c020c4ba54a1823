/**
 * Adds clauses about delayed messages to a timeline, such as "sends a LeaderAndIsr request to broker 2, but it is
 * delayed" and later "receives the delayed LeaderAndIsr request of step 4". A moment is a step or a substep of the
 * trace, and its `happenings` are the clauses that describe it. `implies` lists clauses that a new one makes redundant.
 */
import type { Happening, InFlightMessage, Model, Where } from "../../engine/index.ts"
import { groupBy } from "../../support/collections.ts"
import { type MessageDelivery, trackDeliveries } from "./deliveries.ts"
import { selectLateDeliveries } from "./lateness.ts"
import type { TraceMoment } from "./moments.ts"
import { joinSubjects } from "./sentence.ts"

/** Adds to a trace when each late message was sent, and when it arrived or was lost. */
export function withLateMessages<S extends object>(
  model: Model<S>,
  moments: readonly TraceMoment<S>[],
  where: Where,
): readonly TraceMoment<S>[] {
  const all = trackDeliveries(model, moments, where)
  const late = selectLateDeliveries(model, moments, all)
  const endedIn = (now: number, end: MessageDelivery["end"]): readonly MessageDelivery[] =>
    late.filter((one) => one.ended === now && one.end === end)
  const describe = ({ message, sent }: MessageDelivery): string =>
    sent < 0 ? `an old ${fullName(message)}` : `the delayed ${message.name} of step ${moments[sent]?.number}`
  return moments.map((moment, now) => ({
    ...moment,
    happenings: [
      ...endedIn(now, "arrived").map((one) => ({
        who: subject(one.message.to),
        does: `receives ${describe(one)}`,
        implies: receiptsOf(one.message, moment),
      })),
      ...moment.happenings,
      ...all
        .filter((one) => one.ended === now && one.end === "arrived" && one.message.content)
        .map(({ message }) => describeReceipt(message, moment)),
      ...endedIn(now, "lost").map((one) => ({ who: subject(one.message.to), does: `misses ${describe(one)}` })),
      ...describeSends(late.filter(({ sent }) => sent === now).map(({ message }) => message)),
    ],
  }))
}

/** A minor clause that says what a message carries. It is printed only if its line has nothing else to say. */
const describeReceipt = <S>(message: InFlightMessage, moment: TraceMoment<S>): Happening => ({
  who: subject(message.to),
  does: `receives ${withArticle(message)} from ${subject(message.from)}`,
  isMinor: true,
  implies: receiptsOf(message, moment),
})

/** The model's own clauses for the arrival of a message, which the clauses of this file replace. */
const receiptsOf = <S>({ from, to }: InFlightMessage, { happenings }: TraceMoment<S>): readonly string[] =>
  happenings
    .filter(({ arrow, does }) => arrow?.from === from && arrow.to === to && does.startsWith("receives "))
    .map(({ who, does }) => `${who} ${does}`)

/** One clause for all receivers of the same message. */
function describeSends(messages: readonly InFlightMessage[]): readonly Happening[] {
  return [...groupBy(messages, (message) => `${message.from} ${fullName(message)}`).values()].map((same) => {
    const [first] = same
    const receivers = joinSubjects([...new Set(same.map(({ to }) => subject(to)))])
    const who = subject(first.from)
    const does = `sends ${withArticle(first)} to ${receivers}, but it is delayed`
    return { who, does, implies: [`${who} sends ${fullName(first)} to ${receivers}`] }
  })
}

const fullName = ({ name, content }: InFlightMessage): string => (content ? `${name} (${content})` : name)

const withArticle = (message: InFlightMessage): string =>
  `${/^[aeiou]/i.test(message.name) ? "an" : "a"} ${fullName(message)}`

/** `controller` → `the controller` */
const subject = (process: string): string => (/^[a-z]+$/.test(process) ? `the ${process}` : process)
