// The table of a release's known bugs: trigger, fixing release and workaround, grouped by harm. `takes` is a bug's
// trigger in a few words, and `harm` is its worst impact, such as lost `records` or lost `writes`.
import { findNextFix } from "../../formats/spec/affected.ts"
import { harms } from "../../formats/spec/impact.ts"
import { type CatalogueBug, modeOf, modesIn, type ProductRelease } from "../../formats/spec/release-bugs.ts"
import { groupBy } from "../../support/collections.ts"
import { alignColumns, widest } from "../../support/columns.ts"
import { wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { evidenceMarks } from "../print/bug-evidence-text.ts"

/** In characters. The trigger and the workaround share this width, so that lines stay readable on a wide terminal. */
const textWidthMax = 100
const workaroundShare = 0.45

/** With less room for the trigger, a bug is printed as a paragraph instead of a row. */
const triggerWidthMin = 34

/**
 * The first later release without a bug. An unfixed bug of ZooKeeper mode ends with Kafka 4.0, which has no such mode.
 */
export const findFixRelease = (bug: CatalogueBug, { version }: ProductRelease): string | undefined =>
  findNextFix(bug.releases ?? "none", version) ?? (modeOf(bug) === "zookeeper" ? "4.0.0" : undefined)

const label = ({ id, evidence }: CatalogueBug): string =>
  `${id}${evidence === undefined ? "" : evidenceMarks[evidence]}`

const heading = (harm: CatalogueBug["harm"]): string =>
  harm === undefined ? "Not modelled, and not ranked" : harms[harm]

function formatCells(bug: CatalogueBug, release: ProductRelease): readonly string[] {
  const mode = release.mode === undefined && modesIn(release.version).length > 1 ? modeOf(bug) : undefined
  const only = mode === undefined ? "" : { kraft: "KRaft: ", zookeeper: "ZK: " }[mode]
  return [
    label(bug),
    `${only}${bug.takes ?? bug.says}`,
    findNextFix(bug.releases ?? "none", release.version) ?? (modeOf(bug) === "zookeeper" ? "KRaft" : "none"),
    bug.workaround ?? "-",
  ]
}

/** A row for each bug, below the heading of its harm. */
function formatRows(bugs: readonly CatalogueBug[], release: ProductRelease, io: Io): readonly string[] {
  const { strong, faint } = createStyles(io)
  const idWidth = widest(bugs.map(label))
  const fixWidth = 8
  // The 8 are the indent and the three gaps between the columns.
  const room = Math.min(textWidthMax, io.width - idWidth - fixWidth - 8)
  const words = bugs.flatMap(({ workaround = "" }) => workaround.split(" "))
  const triggerWidth = room - Math.max(Math.floor(room * workaroundShare), widest(words))
  const widths = [idWidth, triggerWidth, fixWidth, room - triggerWidth]
  const isNarrow = triggerWidth < triggerWidthMin
  const row = (cells: readonly string[]): readonly string[] => {
    if (isNarrow) return wrapText(cells.filter((cell) => cell !== "").join(" · "), io.width, "  ", "    ")
    const parts = cells.map((cell, at) => wrapText(cell, widths[at] ?? 0))
    const lines = Array.from({ length: Math.max(...parts.map(({ length }) => length)) }, (_, at) =>
      parts.map((part) => part[at] ?? ""),
    )
    return alignColumns(lines, { widths }).map((line) => `  ${line}`)
  }
  return [
    ...row(["", "Trigger", "Fixed in", "Workaround"]).map(faint),
    ...[...groupBy(bugs, ({ harm }) => harm)].flatMap(([harm, same]) => [
      strong(heading(harm)),
      ...same.flatMap((bug) => row(formatCells(bug, release))),
    ]),
  ]
}

/** The bugs that get no row: by name, or only by number. */
function formatRemainder(bugs: readonly CatalogueBug[], isNamed: boolean, io: Io): readonly string[] {
  if (bugs.length === 0) return []
  const groups = [...groupBy(bugs, ({ harm }) => harm)]
  if (isNamed)
    return [
      "Other bugs, by impact:",
      ...groups.flatMap(([harm, same]) =>
        wrapText(`${heading(harm)}: ${same.map(label).join(", ")}`, io.width, "", "  "),
      ),
    ]
  const counts = groups.map(([harm, same]) => `${heading(harm)}: ${same.length}.`)
  return wrapText(`${bugs.length} more. ${counts.join(" ")}`, io.width, "", "  ")
}

/** Known bugs in the given order, in at most `height` lines if possible. As many as fit get a row. */
export function formatBugTable(
  bugs: readonly CatalogueBug[],
  release: ProductRelease,
  height: number,
  io: Io,
): readonly string[] {
  const table = (count: number, isNamed: boolean): readonly string[] => [
    ...(count === 0 ? [] : formatRows(bugs.slice(0, count), release, io)),
    ...formatRemainder(bugs.slice(count), isNamed, io),
  ]
  // The most rows with which the table fits, if the remaining bugs are named, or if they are only counted.
  const countFor = (isNamed: boolean): number =>
    bugs.findLastIndex((_, at) => at < height && table(at + 1, isNamed).length <= height) + 1
  // The list of names must not crowd out the rows of bugs that lose data.
  const losses = bugs.filter(({ harm }) => harm === "records" || harm === "writes").length
  const isNamed = countFor(true) >= Math.max(1, losses)
  return table(countFor(isNamed), isNamed)
}
