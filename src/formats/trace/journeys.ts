import type { Message, Model, Where } from "../../engine/index.ts"
import type { Moment } from "./moments.ts"

/** What became of a message. Times are positions in the list of moments. */
export interface Journey {
  readonly message: Message
  /** −1 if it was on its way at the start. */
  readonly sent: number
  /** The number of moments if it is still on its way at the end. */
  readonly ended: number
  readonly end: "arrived" | "lost" | "waiting"
}

type Underway = Pick<Journey, "message" | "sent">

/** Follows every message of a trace, by comparing the messages that are on their way before and after each moment. */
export function journeysOf<S extends object>(
  { story }: Model<S>,
  moments: readonly Moment<S>[],
  where: Where,
): readonly Journey[] {
  const messagesIn = (state: S | undefined): readonly Message[] => (state && story?.messages?.(state, where)) ?? []
  const journeys: Journey[] = []
  let underway: readonly Underway[] = messagesIn(moments[0]?.before).map((message) => ({ message, sent: -1 }))
  for (const [now, { after, happenings }] of moments.entries()) {
    const gone = [...underway]
    // Of equal messages the oldest arrives first, so the newest are those that stay.
    underway = messagesIn(after)
      .toReversed()
      .map((message) => {
        const at = gone.findLastIndex((one) => isSame(one.message, message))
        if (at < 0) return { message, sent: now }
        const [earlier] = gone.splice(at, 1)
        return { message, sent: earlier?.sent ?? now }
      })
      .toSorted((a, b) => a.sent - b.sent)
    for (const { message, sent } of gone) {
      const hasArrived = happenings.some(
        ({ arrow }) => arrow?.from === message.from && arrow.to === message.to && !arrow.link,
      )
      journeys.push({ message, sent, ended: now, end: hasArrived ? "arrived" : "lost" })
    }
  }
  return [...journeys, ...underway.map((one): Journey => ({ ...one, ended: moments.length, end: "waiting" }))]
}

const isSame = (a: Message, b: Message): boolean =>
  a.from === b.from && a.to === b.to && a.name === b.name && a.content === b.content
