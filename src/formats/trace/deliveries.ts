import type { InFlightMessage, Model, Where } from "../../engine/index.ts"
import type { TraceMoment } from "./moments.ts"

/** What became of a message. Times are positions in the list of moments. */
export interface MessageDelivery {
  readonly message: InFlightMessage
  /** −1 if it was on its way at the start. */
  readonly sent: number
  /** The number of moments if it is still on its way at the end. */
  readonly ended: number
  readonly end: "arrived" | "lost" | "waiting"
}

type InFlight = Pick<MessageDelivery, "message" | "sent">

/** Follows every message of a trace, by comparing the messages that are on their way before and after each moment. */
export function trackDeliveries<S extends object>(
  { story }: Model<S>,
  moments: readonly TraceMoment<S>[],
  where: Where,
): readonly MessageDelivery[] {
  const messagesIn = (state: S | undefined): readonly InFlightMessage[] =>
    (state && story?.messages?.(state, where)) ?? []
  const deliveries: MessageDelivery[] = []
  let inFlight: readonly InFlight[] = messagesIn(moments[0]?.before).map((message) => ({ message, sent: -1 }))
  for (const [now, { after, happenings }] of moments.entries()) {
    const gone = [...inFlight]
    // Of equal messages the oldest arrives first, so the newest are those that stay.
    inFlight = messagesIn(after)
      .toReversed()
      .map((message) => {
        const at = gone.findLastIndex((one) => isSame(one.message, message))
        if (at < 0) return { message, sent: now }
        const [earlier] = gone.splice(at, 1)
        return { message, sent: earlier?.sent ?? now }
      })
      .toSorted((a, b) => a.sent - b.sent)
    for (const { message, sent } of gone) {
      // A message that is gone has arrived if the moment has an arrow between its two processes. An arrow with `link`
      // shows a network partition instead.
      const hasArrived = happenings.some(
        ({ arrow }) => arrow?.from === message.from && arrow.to === message.to && !arrow.link,
      )
      deliveries.push({ message, sent, ended: now, end: hasArrived ? "arrived" : "lost" })
    }
  }
  return [...deliveries, ...inFlight.map((one): MessageDelivery => ({ ...one, ended: moments.length, end: "waiting" }))]
}

const isSame = (a: InFlightMessage, b: InFlightMessage): boolean =>
  a.from === b.from && a.to === b.to && a.name === b.name && a.content === b.content
