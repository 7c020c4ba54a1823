import { findNextFix } from "../../formats/spec/affected.ts"
import { type CatalogueBug, modeOf, modesIn, type ProductRelease } from "../../formats/spec/defects.ts"
import { harms } from "../../formats/spec/impact.ts"
import { groupBy } from "../../support/collections.ts"
import { alignColumns, widest } from "../../support/columns.ts"
import { wrapText } from "../../support/text.ts"
import { type Io, paintFor } from "../io.ts"

/** In characters. The trigger and the workaround share this width, so that lines stay readable on a wide terminal. */
const textWidthMax = 100
const workaroundShare = 0.45

/** With less room for the trigger, a bug is printed as a paragraph instead of a row. */
const triggerWidthMin = 34

/** The first later release without a bug. Those of ZooKeeper mode end with that mode. */
export const fixAfter = (defect: CatalogueBug, { version }: ProductRelease): string | undefined =>
  findNextFix(defect.releases ?? "none", version) ?? (modeOf(defect) === "zookeeper" ? "4.0.0" : undefined)

const label = ({ id, isPredicted }: CatalogueBug): string => (isPredicted ? `${id}?` : id)

const heading = (harm: CatalogueBug["harm"]): string =>
  harm === undefined ? "Not modelled, and not ranked" : harms[harm]

function cellsOf(defect: CatalogueBug, release: ProductRelease): readonly string[] {
  const mode = release.mode === undefined && modesIn(release.version).length > 1 ? modeOf(defect) : undefined
  const only = mode === undefined ? "" : { kraft: "KRaft: ", zookeeper: "ZK: " }[mode]
  return [
    label(defect),
    `${only}${defect.takes ?? defect.says}`,
    findNextFix(defect.releases ?? "none", release.version) ?? (modeOf(defect) === "zookeeper" ? "KRaft" : "none"),
    defect.workaround ?? "-",
  ]
}

/** A row for each bug, below the heading of its harm. */
function rows(defects: readonly CatalogueBug[], release: ProductRelease, io: Io): readonly string[] {
  const { strong, faint } = paintFor(io)
  const idWidth = widest(defects.map(label))
  const fixWidth = 8
  const room = Math.min(textWidthMax, io.width - idWidth - fixWidth - 8)
  const words = defects.flatMap(({ workaround = "" }) => workaround.split(" "))
  const takesWidth = room - Math.max(Math.floor(room * workaroundShare), widest(words))
  const widths = [idWidth, takesWidth, fixWidth, room - takesWidth]
  const isNarrow = takesWidth < triggerWidthMin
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
    ...[...groupBy(defects, ({ harm }) => harm)].flatMap(([harm, same]) => [
      strong(heading(harm)),
      ...same.flatMap((defect) => row(cellsOf(defect, release))),
    ]),
  ]
}

/** The bugs that get no row: by name, or only by number. */
function rest(defects: readonly CatalogueBug[], isNamed: boolean, io: Io): readonly string[] {
  if (defects.length === 0) return []
  const groups = [...groupBy(defects, ({ harm }) => harm)]
  if (isNamed)
    return [
      "Other bugs, by impact:",
      ...groups.flatMap(([harm, same]) =>
        wrapText(`${heading(harm)}: ${same.map(label).join(", ")}`, io.width, "", "  "),
      ),
    ]
  const counts = groups.map(([harm, same]) => `${heading(harm)}: ${same.length}.`)
  return wrapText(`${defects.length} more. ${counts.join(" ")}`, io.width, "", "  ")
}

/** Known bugs in the given order, in at most `height` lines if possible. As many as fit get a row. */
export function defectTable(
  defects: readonly CatalogueBug[],
  release: ProductRelease,
  height: number,
  io: Io,
): readonly string[] {
  const table = (count: number, isNamed: boolean): readonly string[] => [
    ...(count === 0 ? [] : rows(defects.slice(0, count), release, io)),
    ...rest(defects.slice(count), isNamed, io),
  ]
  const countFor = (isNamed: boolean): number =>
    defects.findLastIndex((_, at) => at < height && table(at + 1, isNamed).length <= height) + 1
  // The list of names must not crowd out the rows of bugs that lose data.
  const losses = defects.filter(({ harm }) => harm === "records" || harm === "writes").length
  const isNamed = countFor(true) >= Math.max(1, losses)
  return table(countFor(isNamed), isNamed)
}
