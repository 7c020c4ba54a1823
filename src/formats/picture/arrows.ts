/**
 * The arrows of a trace's sequence diagram, and their horizontal positions. Each process has a vertical lane. An
 * ordinary message is one arrow. A late message, which stays in flight while other things happen, is drawn in three
 * parts: an arrow from its sender, a vertical track beside the receiver's lane while it waits, and an arrow to the
 * receiver. A moment is a step of the trace, or one of the substeps of a compound step.
 */
import type { Arrow } from "../../engine/index.ts"
import type { MessageDelivery } from "../trace/deliveries.ts"
import type { TraceMoment } from "../trace/moments.ts"

/** Where a late message waits: on a line beside the lane of its receiver. Messages that wait together have different slots. */
export interface MessageTrack extends Pick<Arrow, "from" | "to"> {
  readonly slot: number
}

/** An arrow, and how many messages of the same kind it stands for. */
export interface DrawnArrow extends Arrow {
  readonly count: number
  /** Set on the two ends of a late message. One leads from its sender to its track, and the other from there on. */
  readonly late?: { readonly end: "sent" | "arrived" | "lost"; readonly slot: number }
}

/** A late message with its track. */
export interface LateMessage extends MessageDelivery {
  readonly track: MessageTrack
}

/** Gives each late message the first slot that is free while it waits. */
export function assignTracks<S>(
  journeys: readonly MessageDelivery[],
  moments: readonly TraceMoment<S>[],
): readonly LateMessage[] {
  const stepAt = (time: number): number => moments[time]?.number ?? (time < 0 ? 0 : Number.POSITIVE_INFINITY)
  const placed: LateMessage[] = []
  for (const journey of journeys.toSorted((a, b) => a.sent - b.sent)) {
    const { from, to } = journey.message
    if (from === to) continue
    const others = placed.filter(({ track, ended }) => track.to === to && stepAt(ended) >= stepAt(journey.sent))
    let slot = 0
    while (others.some(({ track }) => track.slot === slot)) slot += 1
    placed.push({ ...journey, track: { from, to, slot } })
  }
  return placed
}

/** The arrows of the moment at a position in a trace. A late message takes the place of the arrow by which it arrives. */
export function drawArrowsAt<S>(
  moments: readonly TraceMoment<S>[],
  now: number,
  late: readonly LateMessage[],
): DrawnArrow[] {
  const ended = late.filter((one) => one.ended === now)
  const isLate = ({ from, to }: Arrow): boolean =>
    ended.some(({ end, track }) => end === "arrived" && track.from === from && track.to === to)
  const arrows = (moments[now]?.happenings ?? []).flatMap(({ arrow }) => arrow ?? [])
  const since = (sent: number): string => (sent < 0 ? "from before" : `of step ${moments[sent]?.number}`)
  return [
    ...ended.map((one) =>
      one.end === "lost"
        ? lateArrow(one, "lost", `${one.message.name} is lost`)
        : lateArrow(one, "arrived", `${one.message.name} ${since(one.sent)}`),
    ),
    ...arrows.filter((arrow) => !isLate(arrow)).map((arrow) => ({ ...arrow, count: 1 })),
    ...late.filter(({ sent }) => sent === now).map((one) => lateArrow(one, "sent", `${one.message.name}, delayed`)),
  ]
}

function lateArrow({ track }: LateMessage, end: "sent" | "arrived" | "lost", says: string): DrawnArrow {
  return { from: track.from, to: track.to, says, count: 1, late: { end, slot: track.slot } }
}

/** One arrow for all messages of a kind between the same two processes. A message to oneself needs none. */
export function mergeArrows(arrows: readonly DrawnArrow[]): readonly DrawnArrow[] {
  const byText = new Map<string, DrawnArrow>()
  for (const arrow of arrows.filter(({ from, to }) => from !== to)) {
    const key = JSON.stringify([arrow.from, arrow.to, arrow.says, arrow.late])
    byText.set(key, { ...arrow, count: (byText.get(key)?.count ?? 0) + 1 })
  }
  return [...byText.values()]
}

/** The distance between two slots, in lanes. */
const slotWidth = 0.05

/** The first slot is just inside the edge of the lane. Slots wrap around before they reach its middle. */
const firstSlotOffset = 0.48
const slotsPerLane = 8

/** The place of a track, in lanes from the first one: at the edge of the receiver's lane, towards the sender. */
export function locateTrack({ from, to, slot }: MessageTrack, lanes: readonly string[]): number {
  const sender = lanes.indexOf(from)
  const receiver = lanes.indexOf(to)
  return receiver + Math.sign(sender - receiver) * (firstSlotOffset - (slot % slotsPerLane) * slotWidth)
}

/** Where an arrow begins and ends, in lanes from the first one. A lost message ends halfway to its receiver. */
export function locateArrow({ from, to, late }: DrawnArrow, lanes: readonly string[]): readonly [number, number] {
  const sender = lanes.indexOf(from)
  const receiver = lanes.indexOf(to)
  if (late === undefined) return [sender, receiver]
  const track = locateTrack({ from, to, slot: late.slot }, lanes)
  return late.end === "sent" ? [sender, track] : [track, late.end === "lost" ? (track + receiver) / 2 : receiver]
}
