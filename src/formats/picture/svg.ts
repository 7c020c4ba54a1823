import type { Summary } from "../../engine/index.ts"
import { wrapped } from "../../support/text.ts"
import { type DrawnArrow, placeOf, spanOf, type Track } from "./arrows.ts"
import { arrowText, breakingStep, type Caption, changedBy, factsText, healingText } from "./caption.ts"
import type { DrawnStep, Picture } from "./picture.ts"

/** Sizes in pixels. `letter` is a generous mean width of a letter, because the reader's font is unknown. */
const size = { margin: 14, number: 40, words: 352, lane: 116, line: 16, arrow: 19, letter: 8 } as const

/** The diagram has a background of its own, so it is legible on any page. The colours are those of `--html`. */
const style = `<style>
text { font: 13px system-ui, "Segoe UI", Helvetica, Arial, sans-serif; fill: #1c2230 }
.small { font-size: 12px } .strong { font-weight: 600 } .middle { text-anchor: middle }
.soft { fill: #5a6478 } .bad { fill: #b42318 } .paper { fill: #fff; stroke: #d5dae3 } .broken { fill: #fdecea }
.state { fill: #dfeafb; stroke: #1f5fbf } .life { stroke: #d5dae3 } .arrow { fill: none; stroke: #1c2230 }
.label { paint-order: stroke; stroke: #fff; stroke-width: 3px; stroke-linejoin: round }
.cut { stroke: #b42318; stroke-dasharray: 5 4 } .late { stroke: #9a5b00; stroke-width: 1.6 }
@media (prefers-color-scheme: dark) {
text { fill: #e7eaf0 }
.soft { fill: #a3adbf } .bad { fill: #ff9d92 } .paper { fill: #181c24; stroke: #333b49 } .broken { fill: #3d1f1f }
.state { fill: #28406a; stroke: #8ab4ff } .life { stroke: #333b49 } .arrow { stroke: #e7eaf0 } .cut { stroke: #ff9d92 }
.late { stroke: #ffc266 } .label { stroke: #181c24 }
}
</style>`

/** A strip of the diagram. Its elements count `y` from its own top. */
interface Row {
  readonly height: number
  readonly elements: readonly string[]
}

/** The trace as a sequence diagram in SVG: what happened on the left, and a lane for each process on the right. */
export function svgText(picture: Picture<DrawnStep>, caption: Caption): string {
  const { lanes, facts, start, steps } = picture
  const width = size.words + Math.max(lanes.length, 2) * size.lane + size.margin
  const breaking = breakingStep(picture, caption)
  const title = stacked([
    gap(10),
    textRow(`${caption.verdict}: ${caption.says}`, size.margin, width, caption.isBroken ? "strong bad" : "strong"),
    gap(8),
    { height: 20, elements: lanes.map((lane, at) => text(lane, middleOf(at), 12, "strong middle")) },
  ])
  const known = (names: readonly string[]): readonly string[] => names.filter((name) => start[name])
  const body = stacked([
    beside(wordsRow("At the start", factsText(known(facts), start), "strong"), statesRow(known(lanes), start, lanes)),
    ...steps.flatMap((step, index) => [
      ...(step.part === "steps" || step.part === steps[index - 1]?.part
        ? []
        : [textRow(step.part === "loop" ? "This repeats forever." : healingText, size.margin, width, "strong soft")]),
      stepRow(step, picture, step === breaking ? width : 0),
    ]),
    gap(8),
  ])
  const legend = textRow(picture.legend ?? "", size.margin, width, "small soft")
  const { height, elements } = stacked([title, body, legend, gap(legend.height > 0 ? 8 : 0)])
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img">`,
    `<title>${escaped(caption.says)}</title>`,
    style,
    `<rect class="paper" x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="8"/>`,
    ...lanes.map((_, at) => `<path class="life" d="M${middleOf(at)} ${title.height}v${body.height - 8}"/>`),
    ...elements,
    "</svg>",
  ].join("\n")
}

/** `brokenWidth` is the width of the red band behind a step that violates the property, and 0 for other steps. */
function stepRow(step: DrawnStep, picture: Picture<DrawnStep>, brokenWidth: number): Row {
  const { lanes, facts } = picture
  const isBreaking = brokenWidth > 0
  const look = isBreaking ? "strong bad" : step.isMinor ? "soft" : "strong"
  const says = step.isMinor && step.arrows.length > 0 && !isBreaking ? "" : step.says
  const { height, elements } = beside(
    wordsRow(says, factsText(changedBy(step, facts, picture), step.summary), look),
    stacked([
      ...step.arrows.map((arrow) => arrowRow(arrow, lanes)),
      statesRow(changedBy(step, lanes, picture), step.summary, lanes),
    ]),
  )
  const band = `<rect class="broken" x="4" width="${brokenWidth - 8}" height="${height + 4}" rx="5" opacity="0.7"/>`
  return {
    height,
    elements: [
      ...(isBreaking ? [band] : []),
      text(`${step.number}`, size.margin, 14, look),
      ...waitingLines(step, lanes, height),
      ...elements,
    ],
  }
}

/** The upright parts of the late messages in a step of some height. */
function waitingLines(
  { arrows, waiting = [] }: DrawnStep,
  lanes: readonly string[],
  height: number,
): readonly string[] {
  const line = (track: Track, top: number, bottom: number): string =>
    `<path class="arrow late" d="M${middleOf(placeOf(track, lanes))} ${top}V${bottom}"/>`
  return [
    ...waiting.map((track) => line(track, 0, height)),
    ...arrows.flatMap(({ from, to, late }, index) => {
      if (late === undefined) return []
      const track = { from, to, slot: late.slot }
      const y = (index + 1) * size.arrow - 2.5
      return late.end === "sent" ? line(track, y, height) : line(track, 0, y)
    }),
  ]
}

/** A line for each thing that happened, and then the facts that it changed. */
const wordsRow = (says: string, facts: string, look: string): Row =>
  stacked([
    gap(2),
    ...says.split("; ").map((part) => textRow(part, size.number, size.words, look)),
    textRow(facts, size.number, size.words, "soft"),
  ])

function textRow(words: string, left: number, right: number, look: string): Row {
  const lines = words === "" ? [] : wrapped(words, Math.floor((right - left) / size.letter))
  return {
    height: lines.length * size.line,
    elements: lines.map((line, index) => text(line, left, index * size.line + 12, look)),
  }
}

function arrowRow(arrow: DrawnArrow, lanes: readonly string[]): Row {
  const [from = 0, to = 0] = spanOf(arrow, lanes).map(middleOf)
  const { link, late } = arrow
  const back = to > from ? -6 : 6
  const tips = { sent: "", lost: "m-4 -4l8 8m0 -8l-8 8", arrived: `m${back} -3.5l${-back} 3.5l${back} 3.5` }
  const look = link === "cut" ? "arrow cut" : late ? "arrow late" : "arrow"
  return {
    height: size.arrow,
    elements: [
      `<path class="${look}" d="M${from} ${size.arrow - 2.5}H${to}${tips[late?.end ?? "arrived"]}"/>`,
      text(arrowText(arrow), (from + to) / 2, 12, "small middle soft label"),
    ],
  }
}

/** The state of some processes, each in a box on its lane. */
function statesRow(shown: readonly string[], summary: Summary, lanes: readonly string[]): Row {
  const boxes = shown.map((lane): Row => {
    const middle = middleOf(lanes.indexOf(lane))
    const lines = (summary[lane] || "works").match(/\S.{0,15}(?= |$)|\S{1,16}/g) ?? []
    const width = Math.min(size.lane - 4, Math.round(Math.max(...lines.map(({ length }) => length)) * size.letter) + 12)
    const height = lines.length * size.line + 2
    return {
      height: height + 5,
      elements: [
        `<rect class="state" x="${middle - width / 2}" y="3" width="${width}" height="${height}" rx="5"/>`,
        ...lines.map((line, index) => text(line, middle, index * size.line + 16, "small middle")),
      ],
    }
  })
  return beside(...boxes)
}

const middleOf = (lane: number): number => Math.round(size.words + (lane + 0.5) * size.lane)

const gap = (height: number): Row => ({ height, elements: [] })

const beside = (...rows: readonly Row[]): Row => ({
  height: Math.max(0, ...rows.map(({ height }) => height)),
  elements: rows.flatMap(({ elements }) => elements),
})

function stacked(rows: readonly Row[]): Row {
  let height = 0
  const elements = rows.flatMap((row) => {
    const top = height
    height += row.height
    return top === 0 || row.elements.length === 0
      ? row.elements
      : [`<g transform="translate(0 ${top})">`, ...row.elements, "</g>"]
  })
  return { height, elements }
}

const text = (words: string, x: number, y: number, look: string): string =>
  `<text class="${look}" x="${x}" y="${y}">${escaped(words)}</text>`

/** XML has no way to write most control characters. */
const escaped = (words: string): string =>
  words.replaceAll(/\p{Cc}/gu, " ").replaceAll(/[<>&]/g, (character) => `&#${character.charCodeAt(0)};`)
