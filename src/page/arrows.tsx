import { type DrawnArrow, locateArrow, locateTrack, type MessageTrack } from "../formats/picture/arrows.ts"
import type { DrawnStep } from "../formats/picture/picture.ts"

/** The height of one arrow with its text. */
const slot = 24

/** The middle of a lane, as a part of the whole width. */
const middle = (lane: number, count: number): number => ((lane + 0.5) / count) * 100

const percent = (value: number): string => `${Math.round(value * 1000) / 1000}%`

/** The middle of a lane, as an SVG coordinate. */
export const laneX = (lane: number, count: number): string => percent(middle(lane, count))

/** The lines that the arrows lead to. */
export function Lifelines({ count }: { readonly count: number }) {
  return (
    <svg class="lifelines" aria-hidden="true">
      {Array.from({ length: count }, (_, lane) => {
        const x = laneX(lane, count)
        return <line key={lane} x1={x} x2={x} y1="0" y2="100%" />
      })}
    </svg>
  )
}

/** The line of an arrow, below the top of all arrows. */
const heightOf = (index: number): number => (index + 1) * slot - 4

/** The space above the arrows of a step, as in the style of `.area`. */
const padding = 4

/**
 * The vertical lines of the late messages in a step. A late message is drawn in three parts: an arrow from its sender
 * to a track beside the lanes, a line down that track while it is in flight, and an arrow to its receiver.
 * `step.waiting` has the tracks that cross the whole step, and `late.slot` keeps several tracks apart.
 */
export function WaitingLines({ lanes, step }: { readonly lanes: readonly string[]; readonly step: DrawnStep }) {
  const line = (track: MessageTrack, top: number, bottom: number | string) => {
    const x = laneX(locateTrack(track, lanes), lanes.length)
    return <line key={`${x} ${top}`} x1={x} x2={x} y1={top} y2={bottom} />
  }
  return (
    <svg class="lifelines waiting" aria-hidden="true">
      {step.waiting?.map((track) => line(track, 0, "100%"))}
      {step.arrows.map(({ from, to, late }, index) => {
        if (late === undefined) return null
        const track = { from, to, slot: late.slot }
        const y = padding + heightOf(index)
        return late.end === "sent" ? line(track, y, "100%") : line(track, 0, y)
      })}
    </svg>
  )
}

interface ArrowsProps {
  readonly lanes: readonly string[]
  readonly arrows: readonly DrawnArrow[]
}

/** The messages that arrived in a step, and the late ones that it sent. Screen readers get them as a list. */
export function Arrows({ lanes, arrows }: ArrowsProps) {
  if (arrows.length === 0) return null
  return (
    <>
      <svg class="arrows" height={arrows.length * slot + 4} aria-hidden="true">
        {arrows.map((arrow, index) => (
          <ArrowLine key={textOf(arrow)} lanes={lanes} arrow={arrow} y={heightOf(index)} />
        ))}
      </svg>
      <ul class="unseen">
        {arrows.map((arrow) => (
          <li key={textOf(arrow)}>{`${arrow.from} to ${arrow.to}: ${textOf(arrow)}`}</li>
        ))}
      </ul>
    </>
  )
}

const textOf = ({ says, count, link }: DrawnArrow): string => {
  if (link !== undefined) return link === "cut" ? "network partition" : "network heals"
  return count > 1 ? `${says} × ${count}` : says
}

/** An arrow between two lanes, at the height `y`. */
export function ArrowLine({
  lanes,
  arrow,
  y,
}: {
  readonly lanes: readonly string[]
  readonly arrow: DrawnArrow
  readonly y: number
}) {
  const [from = 0, to = 0] = locateArrow(arrow, lanes).map((place) => middle(place, lanes.length))
  const { link, late } = arrow
  const isRightward = to > from
  const label = percent((from + to) / 2)
  // Two SVG paths at the arrow's tip: a triangle, and a cross for a cut link or a lost message.
  const head = isRightward ? "M-1 0l-9 -4.5v9z" : "M1 0l9 -4.5v9z"
  const cross = isRightward ? "M-14 -5l10 10m0 -10l-10 10" : "M4 -5l10 10m0 -10l-10 10"
  return (
    <g class={`arrow ${link ?? ""} ${late ? `late ${late.end}` : ""}`}>
      <line x1={percent(from)} x2={percent(to)} y1={y} y2={y} />
      <svg x={percent(to)} y={y} class="tip" aria-hidden="true">
        {late?.end !== "sent" && <path d={link === "cut" || late?.end === "lost" ? cross : head} />}
      </svg>
      <text x={label} y={y - 5}>
        {textOf(arrow)}
      </text>
    </g>
  )
}
