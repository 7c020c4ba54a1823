// Tells what an event does to the held queues. Other queues run empty at once, so a timeline leaves them out.

import { groupBy } from "../../../support/collections.ts"
import { formatCount, formatList } from "../../../support/text.ts"
import type { NodeEvent } from "../../protocol/node-types.ts"
import type { EventRecord } from "../simulate/simulation.ts"

const labelsMax = 3

function formatItems(labels: readonly string[]): string {
  const names = [...groupBy(labels, (label) => label)].map(([label, { length }]) =>
    length > 1 ? `${label} (${length} times)` : label,
  )
  return names.length > labelsMax ? formatCount(labels.length, "item") : formatList(names)
}

export const describeStuckItems = ({ stuck }: EventRecord): readonly string[] =>
  [...groupBy(stuck, ({ node, name }) => `node ${node}'s ${name} queue`)].map(
    ([queue, items]) => `Now waiting in ${queue}: ${formatItems(items.map(({ label }) => label))}`,
  )

/** The end of the sentence about a crash. */
export function describeLostItems(node: number, { held }: EventRecord): string {
  const lost = held.filter((queue) => queue.node === node && queue.labels.length > 0)
  const parts = lost.map(({ name, labels }) => `${formatItems(labels)} from its ${name} queue`)
  return parts.length === 0 ? "" : `, and loses ${formatList(parts)}`
}

export function describeRelease({ node, queue, count }: NodeEvent, { held }: EventRecord): string {
  const labels = held.find((one) => one.node === node && one.name === queue)?.labels.slice(0, count) ?? []
  const items = formatItems(labels) || "nothing"
  const subject = `Node ${node}'s ${queue} queue`
  return count === undefined ? `${subject} runs again, and does ${items}` : `${subject} does ${items}, and stalls again`
}
