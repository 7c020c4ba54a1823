/**
 * Renders the sequence diagram of a trace as a standalone SVG image. The image is built from horizontal strips (`Row`)
 * that are stacked or overlaid, so only `stackRows` deals with vertical positions. Text cannot be measured without a
 * browser, so lines are wrapped by an estimated letter width.
 */

import type { Summary } from "../../engine/index.ts"
import { escapeMarkup } from "../../support/markup.ts"
import { wrapText } from "../../support/text.ts"
import { type DrawnArrow, locateArrow, locateTrack, type MessageTrack } from "./arrows.ts"
import {
  breakText,
  type DiagramCaption,
  formatArrow,
  formatFacts,
  healingText,
  isMarkedStep,
  listChangedColumns,
} from "./caption.ts"
import type { DrawnStep, TraceDiagram } from "./picture.ts"

/**
 * Sizes in pixels. `words` is the right edge of the text column. `letter` and `digit` are generous mean widths of a
 * character, because the reader's font is unknown.
 */
const size = { margin: 14, digit: 9, words: 352, lane: 116, line: 16, arrow: 19, letter: 8 } as const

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
export function renderSvg(picture: TraceDiagram<DrawnStep>, caption: DiagramCaption): string {
  const { lanes, facts, start, steps } = picture
  const width = size.words + Math.max(lanes.length, 2) * size.lane + size.margin
  const indent = measureNumbers(steps)
  const drawHeadings = (headings: readonly string[] = []): readonly Row[] =>
    headings.flatMap((heading) => [gap(6), drawTextRow(heading, size.margin, width, "strong soft label")])
  const title = stackRows([
    gap(10),
    drawTextRow(`${caption.verdict}: ${caption.says}`, size.margin, width, caption.isBroken ? "strong bad" : "strong"),
    gap(8),
    { height: 20, elements: lanes.map((lane, at) => text(lane, middleOf(at), 12, "strong middle")) },
  ])
  const known = (names: readonly string[]): readonly string[] => names.filter((name) => start[name])
  const body = stackRows([
    overlayRows(
      drawDescription("At the start", formatFacts(known(facts), start), "strong", indent, picture.startNotes),
      drawStatesRow(known(lanes), start, lanes),
    ),
    ...steps.flatMap((step, index) => [
      ...(step.part === "steps" || step.part === steps[index - 1]?.part
        ? []
        : [
            drawTextRow(
              step.part === "loop" ? "This repeats forever." : healingText,
              size.margin,
              width,
              "strong soft",
            ),
          ]),
      ...drawHeadings(step.headings),
      drawStepRow(step, picture, indent, isMarkedStep(step, picture, caption) ? width : 0),
    ]),
    ...drawHeadings(picture.ending?.headings),
    ...(caption.isBroken && picture.endlessWait
      ? [drawTextRow(picture.endlessWait, size.margin, width, "strong bad")]
      : []),
    gap(8),
  ])
  const ending = (picture.ending?.sentences ?? []).flatMap((words) => [
    drawTextRow(words, size.margin, width, "strong"),
    gap(4),
  ])
  const legend = drawTextRow(picture.legend ?? "", size.margin, width, "small soft")
  const { height, elements } = stackRows([title, body, ...ending, legend, gap(legend.height > 0 ? 8 : 0)])
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img">`,
    `<title>${toSvgText(caption.says)}</title>`,
    style,
    `<rect class="paper" x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="8"/>`,
    ...lanes.map((_, at) => `<path class="life" d="M${middleOf(at)} ${title.height}v${body.height - 8}"/>`),
    ...elements,
    "</svg>",
  ].join("\n")
}

/** Where the descriptions begin: one letter after the longest step number. */
function measureNumbers(steps: readonly DrawnStep[]): number {
  const digits = Math.max(2, String(steps.at(-1)?.number ?? 0).length)
  return size.margin + digits * size.digit + size.letter
}

/** `brokenWidth` is the width of the red band behind a step that violates the property, and 0 for other steps. */
function drawStepRow(step: DrawnStep, picture: TraceDiagram<DrawnStep>, indent: number, brokenWidth: number): Row {
  const { lanes, facts } = picture
  const isBreaking = brokenWidth > 0
  const classes = isBreaking ? "strong bad" : step.isMinor ? "soft" : "strong"
  const says = step.isMinor && step.arrows.length > 0 && !isBreaking ? "" : step.says
  const { height, elements } = overlayRows(
    drawDescription(
      says,
      formatFacts(listChangedColumns(step, facts, picture), step.summary),
      classes,
      indent,
      step.notes,
    ),
    stackRows([
      ...step.arrows.map((arrow) => drawArrowRow(arrow, lanes)),
      drawStatesRow(listChangedColumns(step, lanes, picture), step.summary, lanes),
    ]),
  )
  const band = `<rect class="broken" x="4" width="${brokenWidth - 8}" height="${height + 4}" rx="5" opacity="0.7"/>`
  return {
    height,
    elements: [
      ...(isBreaking ? [band] : []),
      text(`${step.number}`, size.margin, 14, classes),
      ...drawWaitingLines(step, lanes, height),
      ...elements,
    ],
  }
}

/** The upright parts of the late messages in a step of some height. */
function drawWaitingLines(
  { arrows, waiting = [] }: DrawnStep,
  lanes: readonly string[],
  height: number,
): readonly string[] {
  const line = (track: MessageTrack, top: number, bottom: number): string =>
    `<path class="arrow late" d="M${middleOf(locateTrack(track, lanes))} ${top}V${bottom}"/>`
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
const drawDescription = (
  says: string,
  facts: string,
  classes: string,
  indent: number,
  notes: readonly string[] = [],
): Row =>
  stackRows([
    gap(2),
    ...says.split("; ").map((part) => drawTextRow(part, indent, size.words, classes)),
    drawTextRow(facts, indent, size.words, "soft"),
    ...notes
      .flatMap((note) => breakText(note, Math.floor((size.words - indent) / size.letter)))
      .map((line) => drawTextRow(line, indent, size.words, "small soft")),
  ])

function drawTextRow(words: string, left: number, right: number, classes: string): Row {
  const lines = words === "" ? [] : wrapText(words, Math.floor((right - left) / size.letter))
  return {
    height: lines.length * size.line,
    elements: lines.map((line, index) => text(line, left, index * size.line + 12, classes)),
  }
}

function drawArrowRow(arrow: DrawnArrow, lanes: readonly string[]): Row {
  const [from = 0, to = 0] = locateArrow(arrow, lanes).map(middleOf)
  const { link, late } = arrow
  const back = to > from ? -6 : 6
  // The end of the SVG path: nothing where a late message starts to wait, a cross for a lost one, and otherwise an
  // arrowhead.
  const tips = { sent: "", lost: "m-4 -4l8 8m0 -8l-8 8", arrived: `m${back} -3.5l${-back} 3.5l${back} 3.5` }
  const classes = link === "cut" ? "arrow cut" : late ? "arrow late" : "arrow"
  return {
    height: size.arrow,
    elements: [
      `<path class="${classes}" d="M${from} ${size.arrow - 2.5}H${to}${tips[late?.end ?? "arrived"]}"/>`,
      text(formatArrow(arrow), (from + to) / 2, 12, "small middle soft label"),
    ],
  }
}

/** Digits are wider than most letters, so fewer of a long list fit into a box. */
const breakState = (state: string): readonly string[] =>
  /\[[^\]]{12}/.test(state) ? breakText(state, 13) : (state.match(/\S.{0,15}(?= |$)|\S{1,16}/g) ?? [])

/** The state of some processes, each in a box on its lane. */
function drawStatesRow(shown: readonly string[], summary: Summary, lanes: readonly string[]): Row {
  const boxes = shown.map((lane): Row => {
    const middle = middleOf(lanes.indexOf(lane))
    const lines = breakState(summary[lane] || "works")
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
  return overlayRows(...boxes)
}

const middleOf = (lane: number): number => Math.round(size.words + (lane + 0.5) * size.lane)

const gap = (height: number): Row => ({ height, elements: [] })

const overlayRows = (...rows: readonly Row[]): Row => ({
  height: Math.max(0, ...rows.map(({ height }) => height)),
  elements: rows.flatMap(({ elements }) => elements),
})

function stackRows(rows: readonly Row[]): Row {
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

const text = (words: string, x: number, y: number, classes: string): string =>
  `<text class="${classes}" x="${x}" y="${y}">${toSvgText(words)}</text>`

/** XML has no way to write most control characters. */
const toSvgText = (words: string): string => escapeMarkup(words.replaceAll(/[\p{Cc}\p{Cs}\uFFFE\uFFFF]/gu, " "))
