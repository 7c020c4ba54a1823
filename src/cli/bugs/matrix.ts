// Prints `bugs --matrix`, which verifies the catalogue. Each row is a bug, each column a profile, and each cell the
// result of a search for that bug with that profile. The result is compared with the affected releases in the bug's
// entry, whose key `matrix` can explain a difference.
import {
  type CellAgreement,
  compareWithEntry,
  type MatrixCell,
  type MatrixRow,
  searchMatrixRow,
  selectComparableBugs,
} from "../../commands/bugs/matrix.ts"
import { bytesLeft } from "../../commands/check/watch.ts"
import { parseAffected } from "../../formats/spec/affected.ts"
import { type BugCorpus, idJson, requireBugEntry } from "../../formats/spec/bugs.ts"
import { type Profile, readProfiles } from "../../formats/spec/profiles.ts"
import { alignColumns, widest } from "../../support/columns.ts"
import { formatCount, wrapText } from "../../support/text.ts"
import type { CommandContext } from "../context.ts"
import { exitCodes, exitInterrupted } from "../exit.ts"
import { parseDuration, parseWholeNumber } from "../input/arguments.ts"
import { createStyles, type Io } from "../io.ts"
import { newSearchProgress } from "./progress.ts"

/** Distinct states of a search at most, by default. */
const statesMax = 2_000_000

/** The options of `quorate bugs --matrix`. */
interface MatrixOptions {
  readonly json?: boolean | undefined
  readonly "max-states"?: string | undefined
  readonly budget?: string | undefined
}

/** `quorate bugs --matrix [ID…]`: which version has which bug, by a search, and compared with the entries. */
export function runMatrix(
  corpus: BugCorpus,
  ids: readonly string[],
  options: MatrixOptions,
  context: CommandContext,
): number {
  const { io, root, systems } = context
  const maxStates = parseWholeNumber("max-states", options["max-states"], 1) ?? statesMax
  const budget = parseDuration("budget", options.budget) ?? Number.POSITIVE_INFINITY
  const profiles = readProfiles(root, systems)
  const chosen = ids.map((id) => requireBugEntry(id, corpus))
  const bugs = ids.length === 0 ? corpus.bugs : chosen.filter((entry) => "document" in entry)
  const { compared, leftOut: others } = selectComparableBugs(bugs, profiles)
  const outside = chosen.filter((entry) => "outOfScope" in entry)
  const leftOut = [...others, ...outside.map(({ id, outOfScope }) => ({ id, why: `out of scope: ${outOfScope}` }))]
  const end = io.now() + budget
  const say = options.json === true ? () => undefined : io.out
  const progress = newSearchProgress(io)
  const rows: MatrixRow[] = []
  const versioned = systems.filter(({ name }) => compared.some(({ model }) => model === name))
  for (const { name } of versioned) {
    const mine = profiles.filter(({ system }) => system === name)
    const those = compared.filter(({ model }) => model === name)
    const width = widest(those.map(({ id }) => id))
    for (const line of [...(rows.length === 0 ? [] : [""]), formatHeader(mine, width)]) say(line)
    for (const bug of those) {
      const row = searchMatrixRow(bug, mine, systems, {
        root,
        maxStates,
        memoryLeft: (needed) => bytesLeft(io, {}, needed),
        shouldStop: () => io.isInterrupted() || io.now() > end,
        onSearch: (profile) => progress.begin(`${bug.id} under ${profile.name}`),
        onProgress: progress.onProgress,
      })
      progress.end()
      say(formatRowLine(row, mine, width, io))
      rows.push(row)
    }
  }
  const marks = rows.flatMap(({ cells }) => cells.map(compareWithEntry))
  if (options.json === true) io.out(JSON.stringify(matrixToJson(rows, profiles, leftOut, corpus), null, 2))
  else
    for (const line of [
      ...formatRemarks(rows, io),
      ...formatLeftOutLines(leftOut, io),
      ...formatSummary(rows, profiles, marks),
    ])
      io.out(line)
  if (io.isInterrupted()) return exitInterrupted
  if (marks.some((mark) => disagreements.includes(mark))) return exitCodes.violated
  return marks.includes("undecided") ? exitCodes.undecided : 0
}

/**
 * The results that call for a correction of an entry. The search contradicts the entry without an explanation
 * (`differs`), the entry explains a difference that does not exist (`needless`), or it names no releases by number
 * (`unsaid`).
 */
const disagreements: readonly CellAgreement[] = ["differs", "needless", "unsaid"]

const columnWidth = 6
const signs = { found: "●", holds: "·", bounded: "~", impossible: " ", open: "?" } as const satisfies Record<
  MatrixCell["verdict"],
  string
>
const flags = {
  agrees: "",
  explained: "*",
  differs: "!",
  needless: "!",
  unsaid: "!",
  undecided: "",
} as const satisfies Record<CellAgreement, string>

/** Each row is printed as soon as it is searched, so the widths are fixed before. */
const formatMatrixLine = (label: string, width: number, cells: readonly string[]): string =>
  alignColumns([[label, ...cells]], { widths: [width + 2, ...cells.map(() => columnWidth)], gap: "" }).join("")

/** The versions of a system, as the heads of the columns. */
const formatHeader = (profiles: readonly Profile[], width: number): string =>
  formatMatrixLine(
    "",
    width,
    profiles.map((profile) => formatColumnName(profile, profiles)),
  )

/** The name of a version without the prefix that all names share: `2.0` for `kafka-2.0`. */
function formatColumnName({ name }: Profile, all: readonly Profile[]): string {
  const prefix = /^[a-z]+-/.exec(name)?.[0] ?? ""
  return all.every((one) => one.name.startsWith(prefix)) ? name.slice(prefix.length) : name
}

function formatRowLine({ bug, cells }: MatrixRow, profiles: readonly Profile[], width: number, io: Io): string {
  const { strong } = createStyles(io)
  const signOf = ({ name }: Profile): string => {
    const cell = cells.find(({ profile }) => profile === name)
    return cell === undefined ? "" : `${signs[cell.verdict]}${flags[compareWithEntry(cell)]}`
  }
  return formatMatrixLine(strong(bug.id), width, profiles.map(signOf))
}

/** The differences between the search and the entries, with the explanations that the entries give. */
function formatRemarks(rows: readonly MatrixRow[], io: Io): readonly string[] {
  const lines = rows.flatMap(({ bug, cells }) =>
    cells.flatMap((cell) => {
      const says = explainCell(cell)
      return says === undefined ? [] : wrapText(`${bug.id} in ${cell.profile}: ${says}`, io.width, "  ", "    ")
    }),
  )
  const unsaid = rows
    .filter(({ bug }) => parseAffected(bug) === undefined)
    .flatMap(({ bug }) =>
      wrapText(
        `${bug.id}: \`affected\` and \`fixed\` name no releases by number; add \`versions\``,
        io.width,
        "  ",
        "    ",
      ),
    )
  return [...(lines.length + unsaid.length === 0 ? [] : ["", "Where search and entries differ"]), ...lines, ...unsaid]
}

function explainCell(cell: MatrixCell): string | undefined {
  const { because } = cell
  switch (compareWithEntry(cell)) {
    case "agrees":
    case "unsaid":
      return undefined
    case "explained":
      return `${describeCell(cell)}. ${because}`
    case "needless":
      return `${describeCell(cell)}, as the entry says. So \`matrix\` has nothing to explain, but says: ${because}`
    case "differs":
      return `${describeCell(cell)}. The entry does not explain that: correct it, or add a reason to its \`matrix\``
    case "undecided":
      return `${describeCell(cell)}: undecided`
  }
}

function describeCell({ verdict, length, depth, states, affected }: MatrixCell): string {
  const claim = affected ? "has it" : "does not have it"
  const said = affected === null ? "" : `, although the entry says that this version ${claim}`
  switch (verdict) {
    case "found":
      return `found in ${formatCount(length ?? 0, "step")}${affected === true ? "" : said}`
    case "holds":
      return `not found in up to ${formatCount(depth - 1, "step")} (${formatCount(states, "state")})${affected === false ? "" : said}`
    case "bounded":
      return `not found in up to ${formatCount(depth - 1, "step")}; there the search reached the limit of ${formatCount(states, "state")}`
    case "impossible":
      return `the scenario cannot be built with its rules${affected === false ? "" : said}`
    case "open":
      return "not searched"
  }
}

interface LeftOut {
  readonly id: string
  readonly why: string
}

const formatLeftOutLines = (leftOut: readonly LeftOut[], io: Io): readonly string[] =>
  leftOut.length === 0
    ? []
    : ["", "Left out", ...leftOut.flatMap(({ id, why }) => wrapText(`${id}: ${why}`, io.width, "  "))]

function formatSummary(
  rows: readonly MatrixRow[],
  profiles: readonly Profile[],
  marks: readonly CellAgreement[],
): readonly string[] {
  // A cell with `sameAs` has reused the search of another profile.
  const searches = rows
    .flatMap(({ cells }) => cells)
    .filter(({ sameAs, verdict }) => sameAs === null && verdict !== "open" && verdict !== "impossible")
  const unexplained = marks.filter((mark) => disagreements.includes(mark)).length
  const undecided = marks.filter((mark) => mark === "undecided").length
  return [
    "",
    "● found  · not found, in up to two steps more than the bug needs  ~ not searched that far  ? not searched",
    "! contradicts the entry  * contradicts the entry, which explains why",
    `${formatCount(rows.length, "bug")} in ${formatCount(listReleases(profiles).length, "version")}, by ${formatCount(searches.length, "search", "searches")}: ${formatCount(unexplained, "unexplained difference")}, ${undecided} undecided`,
  ]
}

/** The versions by name. A release of several systems is one of them. */
const listReleases = (profiles: readonly Profile[]): readonly Pick<Profile, "name" | "version">[] => [
  ...new Map(profiles.map(({ name, version }) => [name, { name, version }])).values(),
]

function matrixToJson(
  rows: readonly MatrixRow[],
  profiles: readonly Profile[],
  leftOut: readonly LeftOut[],
  corpus: BugCorpus,
) {
  return {
    profiles: listReleases(profiles),
    bugs: rows.map(({ bug, cells }) => ({
      ...idJson(bug),
      property: bug.property,
      affected: bug.affected,
      fixed: bug.fixed,
      cells: cells.map((cell) => ({ ...cell, agreement: compareWithEntry(cell) })),
    })),
    leftOut: leftOut.map(({ id, why }) => ({ ...idJson(requireBugEntry(id, corpus)), why })),
  }
}
