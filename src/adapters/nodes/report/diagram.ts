import type { ActionKind, Summary } from "../../../engine/index.ts"
import type { DrawnArrow, MessageTrack } from "../../../formats/picture/arrows.ts"
import type { DrawnStep, TraceDiagram } from "../../../formats/picture/picture.ts"
import { escapeControlCharacters } from "../../../support/printable.ts"
import type { DeliveredMessage, NodeEvent, NodeStatus, NodeTimelineRow } from "../../protocol/node-types.ts"
import { formatValues } from "../../protocol/values.ts"
import { listTextChanges } from "./status-text.ts"

const kinds: Readonly<Partial<Record<NodeEvent["op"], ActionKind>>> = {
  crash: "fault",
  powerLoss: "fault",
  disconnect: "fault",
  hold: "fault",
  write: "workload",
  read: "workload",
  recover: "healing",
}

/** A recovery that fails can have thousands of different labels. */
const arrowsInEventMax = 60

const laneOf = (node: number): string => `node ${node}`

const summarise = (nodes: readonly NodeStatus[] = []): Summary =>
  Object.fromEntries(
    nodes.map(({ role, epoch, committed, recovering }, at) => [
      laneOf(at + 1),
      `${recovering ? "recovering " : ""}${role} ${epoch} ${formatValues(committed)}`,
    ]),
  )

/**
 * A message that arrives in a later event than it was sent in. It is drawn as two arrows, joined by a track along which
 * it waits. `slot` keeps the tracks to one node apart.
 */
interface LateDelivery {
  readonly message: DeliveredMessage
  readonly arrivesIn: number
  readonly track: MessageTrack
}

/** A counterexample as the diagram of a trace. */
export function drawNodeDiagram(
  events: readonly NodeEvent[],
  timeline: readonly NodeTimelineRow[],
): TraceDiagram<DrawnStep> {
  const drawn = timeline.map(({ messages }) => messages.filter(({ from, to }) => from !== to))
  const late: LateDelivery[] = []
  for (const [arrivesIn, messages] of drawn.entries())
    for (const message of messages.slice(0, arrowsInEventMax).filter(({ sentIn }) => sentIn < arrivesIn)) {
      const slot = late.filter((other) => other.message.to === message.to).length
      late.push({ message, arrivesIn, track: { from: laneOf(message.from), to: laneOf(message.to), slot } })
    }

  function drawArrow(message: DeliveredMessage, end: "sent" | "arrived"): DrawnArrow {
    const { from, to, count, sentIn } = message
    const label = escapeControlCharacters(message.label)
    const arrow = { from: laneOf(from), to: laneOf(to), says: label, count }
    const slot = late.find((one) => one.message === message)?.track.slot
    if (slot === undefined) return arrow
    return { ...arrow, says: end === "sent" ? `${label}, delayed` : `${label} of step ${sentIn}`, late: { end, slot } }
  }

  const steps = events.map(({ op }, at): DrawnStep => {
    const number = at + 1
    const { event, nodes } = timeline[number] as NodeTimelineRow
    const messages = drawn[number] ?? []
    const leaving = late.filter(({ message }) => message.sentIn === number)
    return {
      number,
      part: "steps",
      kind: kinds[op] ?? "protocol",
      says: messages.length > arrowsInEventMax ? `${event} Only the first messages are drawn.` : event,
      isMinor: false,
      arrows: [
        ...messages.slice(0, arrowsInEventMax).map((message) => drawArrow(message, "arrived")),
        ...leaving.map(({ message }) => drawArrow(message, "sent")),
      ],
      waiting: late
        .filter(({ message, arrivesIn }) => message.sentIn < number && number < arrivesIn)
        .map(({ track }) => track),
      summary: summarise(nodes),
      notes: listTextChanges(timeline, number),
    }
  })
  return {
    lanes: Object.keys(summarise(timeline.at(-1)?.nodes)),
    facts: [],
    start: summarise(timeline[0]?.nodes),
    startNotes: listTextChanges(timeline, 0),
    steps,
    legend: "Each node shows its role, its epoch and its committed values. Messages that never arrive are not drawn.",
  }
}
