import { evidenceKinds } from "../../formats/spec/bug-evidence.ts"
import { systemOf } from "../../formats/spec/kafka-mode.ts"
import {
  affects,
  type CatalogueBug,
  listBugsInRelease,
  modesIn,
  type ProductRelease,
} from "../../formats/spec/release-bugs.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { evidenceMarks, nameEvidence } from "../print/bug-evidence-text.ts"
import { findEvidence } from "../print/evidence.ts"
import { knownBugToJson } from "../print/known-bug-text.ts"
import { findFixRelease, formatBugTable } from "./bug-table.ts"
import { releaseName } from "./release-options.ts"

/** A result of `bugs`, for people and for programs. */
export interface BugsReport {
  readonly lines: readonly string[]
  readonly json: object
}

/** The lines of one screen. */
const screenLines = 40

function describeEvidence({ product, version, mode = modesIn(version).at(-1) }: ProductRelease): string {
  const system = product === "zookeeper" ? product : systemOf(mode ?? "zookeeper")
  return findEvidence(`${product}-${version}`, system).backing
}

const rowsToJson = (bugs: readonly CatalogueBug[], release: ProductRelease) =>
  bugs.map((bug) => ({ ...knownBugToJson(bug), fixedIn: findFixRelease(bug, release) ?? null }))

function formatFooter(release: ProductRelease, showsAll: boolean, io: Io): readonly string[] {
  const hasModes = release.product === "kafka" && release.mode === undefined && modesIn(release.version).length > 1
  const legend = evidenceKinds.map((kind) => `${evidenceMarks[kind]} ${nameEvidence(kind, release.product)}`)
  const sentences = [
    `Evidence: ${legend.join(", ")}. Bugs without a mark come from public reports.`,
    `${io.program} bugs ID shows one bug.`,
    ...(showsAll ? [] : ["--all shows a row for every bug."]),
    ...(hasModes ? ["--mode kraft or --mode zookeeper leaves out the other mode."] : []),
    "This is Quorate's catalogue, not every bug of the release.",
    describeEvidence(release).replace("Backed", "The model's rules for this release are backed"),
  ]
  return ["", ...wrapText(sentences.join(" "), io.width).map(createStyles(io).faint)]
}

/** The known bugs of one release. */
export function reportRelease(
  all: readonly CatalogueBug[],
  release: ProductRelease,
  showsAll: boolean,
  io: Io,
): BugsReport {
  const bugs = listBugsInRelease(all, release)
  const end = formatFooter(release, showsAll, io)
  return {
    lines: [
      createStyles(io).strong(
        `${releaseName(release)} has ${formatCount(bugs.length, "known bug")}, most severe first`,
      ),
      ...formatBugTable(bugs, release, showsAll ? Number.POSITIVE_INFINITY : screenLines - 1 - end.length, io),
      ...end,
    ],
    json: { release, backing: describeEvidence(release), defects: rowsToJson(bugs, release) },
  }
}

/** The bugs that an upgrade fixes and introduces. */
export function reportUpgrade(
  all: readonly CatalogueBug[],
  from: ProductRelease,
  to: ProductRelease,
  showsAll: boolean,
  io: Io,
): BugsReport {
  const { strong, good, bad } = createStyles(io)
  const fixed = listBugsInRelease(all, from).filter((bug) => !affects(bug, to))
  const introduced = listBugsInRelease(all, to).filter((bug) => !affects(bug, from))
  const remaining = listBugsInRelease(all, to).filter((bug) => affects(bug, from))
  const end = formatFooter(to, showsAll, io)
  // Of the screen, 7 lines go to the title and to the three headings with their blank lines.
  const room = showsAll ? Number.POSITIVE_INFINITY : screenLines - 7 - end.length
  const brings = formatBugTable(introduced, to, fixed.length === 0 ? room : room / 2, io)
  return {
    lines: [
      strong(`From ${releaseName(from)} to ${releaseName(to)}`),
      ...["", good(`The upgrade fixes ${formatCount(fixed.length, "known bug")}`)],
      ...formatBugTable(fixed, from, room - brings.length, io),
      ...["", bad(`The upgrade introduces ${formatCount(introduced.length, "known bug")}`), ...brings],
      ...[
        "",
        `Both have ${formatCount(remaining.length, "other bug")}: ${io.program} bugs --${to.product} ${to.version}`,
      ],
      ...end,
    ],
    json: {
      from,
      to,
      cures: rowsToJson(fixed, from),
      brings: rowsToJson(introduced, to),
      stays: rowsToJson(remaining, to),
    },
  }
}
