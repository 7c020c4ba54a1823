import {
  affects,
  type CatalogueBug,
  listBugsInRelease,
  modesIn,
  type ProductRelease,
} from "../../formats/spec/defects.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { type Io, paintFor } from "../io.ts"
import { backingOf } from "../print/backing.ts"
import { defectJson } from "../print/defect-text.ts"
import { defectTable, fixAfter } from "./defect-table.ts"
import { releaseName } from "./release-options.ts"

/** A result of `bugs`, for people and for programs. */
export interface Answer {
  readonly lines: readonly string[]
  readonly json: object
}

/** The lines of one screen. */
const screen = 40

function backingText({ product, version, mode = modesIn(version).at(-1) }: ProductRelease): string {
  const system = product === "zookeeper" ? product : mode === "kraft" ? "kraft" : "cluster"
  return backingOf(`${product}-${version}`, system).backing
}

const rowsJson = (defects: readonly CatalogueBug[], release: ProductRelease) =>
  defects.map((defect) => ({ ...defectJson(defect), fixedIn: fixAfter(defect, release) ?? null }))

function footer(release: ProductRelease, showsAll: boolean, io: Io): readonly string[] {
  const hasModes = release.product === "kafka" && release.mode === undefined && modesIn(release.version).length > 1
  const sentences = [
    "A ? marks a bug that only the model predicts.",
    `${io.program} bugs ID shows one bug.`,
    ...(showsAll ? [] : ["--all shows a row for every bug."]),
    ...(hasModes ? ["--mode kraft or --mode zookeeper leaves out the other mode."] : []),
    "This is Quorate's catalogue, not every bug of the release.",
    backingText(release).replace("Backed", "The model's rules for this release are backed"),
  ]
  return ["", ...wrapText(sentences.join(" "), io.width).map(paintFor(io).faint)]
}

/** The known bugs of one release. */
export function releaseAnswer(
  all: readonly CatalogueBug[],
  release: ProductRelease,
  showsAll: boolean,
  io: Io,
): Answer {
  const defects = listBugsInRelease(all, release)
  const end = footer(release, showsAll, io)
  return {
    lines: [
      paintFor(io).strong(`${releaseName(release)} has ${formatCount(defects.length, "known bug")}, most severe first`),
      ...defectTable(defects, release, showsAll ? Number.POSITIVE_INFINITY : screen - 1 - end.length, io),
      ...end,
    ],
    json: { release, backing: backingText(release), defects: rowsJson(defects, release) },
  }
}

/** The bugs that an upgrade fixes and introduces. */
export function upgradeAnswer(
  all: readonly CatalogueBug[],
  from: ProductRelease,
  to: ProductRelease,
  showsAll: boolean,
  io: Io,
): Answer {
  const { strong, good, bad } = paintFor(io)
  const fixed = listBugsInRelease(all, from).filter((defect) => !affects(defect, to))
  const brought = listBugsInRelease(all, to).filter((defect) => !affects(defect, from))
  const staying = listBugsInRelease(all, to).filter((defect) => affects(defect, from))
  const end = footer(to, showsAll, io)
  const room = showsAll ? Number.POSITIVE_INFINITY : screen - 7 - end.length
  const brings = defectTable(brought, to, fixed.length === 0 ? room : room / 2, io)
  return {
    lines: [
      strong(`From ${releaseName(from)} to ${releaseName(to)}`),
      ...["", good(`The upgrade fixes ${formatCount(fixed.length, "known bug")}`)],
      ...defectTable(fixed, from, room - brings.length, io),
      ...["", bad(`The upgrade introduces ${formatCount(brought.length, "known bug")}`), ...brings],
      ...[
        "",
        `Both have ${formatCount(staying.length, "other bug")}: ${io.program} bugs --${to.product} ${to.version}`,
      ],
      ...end,
    ],
    json: { from, to, cures: rowsJson(fixed, from), brings: rowsJson(brought, to), stays: rowsJson(staying, to) },
  }
}
