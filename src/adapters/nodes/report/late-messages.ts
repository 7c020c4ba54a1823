// Names the late and repeated messages of an event. A long list is shortened by grouping the messages by link, then by type,
// and at last by leaving out the most frequent types.

import { groupBy } from "../../../support/collections.ts"
import { formatCount, formatList, formatNumber } from "../../../support/text.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import type { EventRecord } from "../simulate/simulation.ts"

type Delivery = EventRecord["deliveries"][number]

/** A longer list no longer reads as a sentence. */
const namesMax = 5

export const isLate = ({ id }: NodeEvent, { message, isRepeat }: Delivery): boolean => isRepeat || message.sentIn !== id

function formatRows(all: readonly number[]): string {
  const rows = [...new Set(all)].sort((a, b) => a - b)
  if (rows.length === 1) return rows[0] === 0 ? "the start" : `event ${rows[0]}`
  return `events ${rows.length === 2 ? rows.join(" and ") : `${rows[0]} to ${rows.at(-1)}`}`
}

/** Such as `vote 1→3 (event 2) late and append 2→3 (3 messages, events 1 and 4) again`. Empty if there are none. */
export function formatLateMessages(
  event: NodeEvent,
  deliveries: readonly Delivery[],
  rowOf: (id: number) => number,
): string {
  const late = deliveries.filter((one) => isLate(event, one))
  const last = late.at(-1)
  if (last === undefined) return ""
  // The sentence of a `deliver` event already names the receiver, so its messages name only their sender.
  const linkOf = ({ message: { from, to } }: Delivery): string =>
    event.op === "deliver" && to === event.node ? `from ${from}` : `${from}→${to}`
  const byLabel = (one: Delivery): string => `${one.message.label} ${linkOf(one)}`
  const byLink = (one: Delivery): string => `${one.message.type} ${linkOf(one)}`
  const byType = (one: Delivery): string => one.message.type

  function listNames(some: readonly Delivery[], nameOf: (one: Delivery) => string) {
    return [...groupBy(some, (one) => `${one.isRepeat} ${nameOf(one)}`).values()].map((alike) => {
      const [first] = alike
      const count = alike.length > 1 ? `${formatNumber(alike.length)} messages, ` : ""
      const rows = formatRows(alike.map(({ message }) => rowOf(message.sentIn)))
      const name = alike.every((one) => byLabel(one) === byLabel(first)) ? byLabel(first) : nameOf(first)
      return { text: `${name} (${count}${rows}) ${first.isRepeat ? "again" : "late"}`, count: alike.length }
    })
  }

  const exact = listNames(late, byLabel)
  if (exact.length <= namesMax) return formatList(exact.map(({ text }) => text))
  // A run ends at its violation, so the last message is often the cause.
  const earlier = late.slice(0, -1)
  const ofLinks = listNames(earlier, byLink)
  const names = ofLinks.length < namesMax ? ofLinks : listNames(earlier, byType)
  const rarest = names.toSorted((a, b) => a.count - b.count).slice(0, namesMax)
  const omitted = earlier.length - rarest.reduce((sum, { count }) => sum + count, 0)
  return formatList([
    ...names.filter((name) => rarest.includes(name)).map(({ text }) => text),
    ...(omitted > 0 ? [formatCount(omitted, "other")] : []),
    ...listNames([last], byLabel).map(({ text }) => `finally ${text}`),
  ])
}
