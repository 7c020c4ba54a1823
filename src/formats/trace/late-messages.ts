import type { Happening, Message, Model, Where } from "../../engine/index.ts"
import { groupedBy } from "../../support/collections.ts"
import { type Journey, journeysOf } from "./journeys.ts"
import { lateAmong } from "./lateness.ts"
import type { Moment } from "./moments.ts"
import { together } from "./sentence.ts"

/** Adds to a trace when each late message was sent, and when it arrived or was lost. */
export function withLateMessages<S extends object>(
  model: Model<S>,
  moments: readonly Moment<S>[],
  where: Where,
): readonly Moment<S>[] {
  const all = journeysOf(model, moments, where)
  const late = lateAmong(model, moments, all)
  const endedIn = (now: number, end: Journey["end"]): readonly Journey[] =>
    late.filter((one) => one.ended === now && one.end === end)
  const described = ({ message, sent }: Journey): string =>
    sent < 0 ? `an old ${fullName(message)}` : `the delayed ${message.name} of step ${moments[sent]?.number}`
  return moments.map((moment, now) => ({
    ...moment,
    happenings: [
      ...endedIn(now, "arrived").map((one) => ({
        who: subject(one.message.to),
        does: `receives ${described(one)}`,
        implies: receiptsOf(one.message, moment),
      })),
      ...moment.happenings,
      ...all
        .filter((one) => one.ended === now && one.end === "arrived" && one.message.content)
        .map(({ message }) => receipt(message, moment)),
      ...endedIn(now, "lost").map((one) => ({ who: subject(one.message.to), does: `misses ${described(one)}` })),
      ...sendings(late.filter(({ sent }) => sent === now).map(({ message }) => message)),
    ],
  }))
}

/** A line that has nothing else to tell says what a message carries. */
const receipt = <S>(message: Message, moment: Moment<S>): Happening => ({
  who: subject(message.to),
  does: `receives ${withArticle(message)} from ${subject(message.from)}`,
  isMinor: true,
  implies: receiptsOf(message, moment),
})

/** The model's own words for the arrival of a message. */
const receiptsOf = <S>({ from, to }: Message, { happenings }: Moment<S>): readonly string[] =>
  happenings
    .filter(({ arrow, does }) => arrow?.from === from && arrow.to === to && does.startsWith("receives "))
    .map(({ who, does }) => `${who} ${does}`)

/** One clause for all receivers of the same message. */
function sendings(messages: readonly Message[]): readonly Happening[] {
  return [...groupedBy(messages, (message) => `${message.from} ${fullName(message)}`).values()].map((same) => {
    const [first] = same
    const receivers = together([...new Set(same.map(({ to }) => subject(to)))])
    const who = subject(first.from)
    const does = `sends ${withArticle(first)} to ${receivers}, but it is delayed`
    return { who, does, implies: [`${who} sends ${fullName(first)} to ${receivers}`] }
  })
}

const fullName = ({ name, content }: Message): string => (content ? `${name} (${content})` : name)

const withArticle = (message: Message): string => `${/^[aeiou]/i.test(message.name) ? "an" : "a"} ${fullName(message)}`

/** `controller` → `the controller` */
const subject = (process: string): string => (/^[a-z]+$/.test(process) ? `the ${process}` : process)
