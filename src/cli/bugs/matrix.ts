import { type Agreement, agreement, type Cell, comparable, matrixRow, type Row } from "../../commands/bugs/matrix.ts"
import { affectedIn } from "../../formats/spec/affected.ts"
import { type Corpus, entryOf, idJson } from "../../formats/spec/bugs.ts"
import { type Profile, readProfiles } from "../../formats/spec/profiles.ts"
import { columns, widest } from "../../support/columns.ts"
import { counted, wrapped } from "../../support/text.ts"
import type { Context } from "../context.ts"
import { exitCodes, exitInterrupted } from "../exit.ts"
import { duration, wholeNumber } from "../input/arguments.ts"
import { type Io, paintFor } from "../io.ts"

/** Distinct states of a search at most, by default. */
const statesMax = 2_000_000

/** The options of `quorate bugs --matrix`. */
interface MatrixOptions {
  readonly json?: boolean | undefined
  readonly "max-states"?: string | undefined
  readonly budget?: string | undefined
}

/** `quorate bugs --matrix [ID…]`: which version has which bug, by a search, and compared with the entries. */
export function matrix(corpus: Corpus, ids: readonly string[], options: MatrixOptions, context: Context): number {
  const { io, root, systems } = context
  const maxStates = wholeNumber("max-states", options["max-states"], 1) ?? statesMax
  const budget = duration("budget", options.budget) ?? Number.POSITIVE_INFINITY
  const profiles = readProfiles(root, systems)
  const chosen = ids.map((id) => entryOf(id, corpus))
  const bugs = ids.length === 0 ? corpus.bugs : chosen.filter((entry) => "document" in entry)
  const { compared, leftOut: others } = comparable(bugs, profiles)
  const outside = chosen.filter((entry) => "outOfScope" in entry)
  const leftOut = [...others, ...outside.map(({ id, outOfScope }) => ({ id, why: `out of scope: ${outOfScope}` }))]
  const end = io.now() + budget
  const say = options.json === true ? () => undefined : io.out
  const rows: Row[] = []
  const versioned = systems.filter(({ name }) => compared.some(({ model }) => model === name))
  for (const { name } of versioned) {
    const mine = profiles.filter(({ system }) => system === name)
    const those = compared.filter(({ model }) => model === name)
    const width = widest(those.map(({ id }) => id))
    for (const line of [...(rows.length === 0 ? [] : [""]), header(mine, width)]) say(line)
    for (const bug of those) {
      const row = matrixRow(bug, mine, systems, {
        root,
        maxStates,
        memoryLeft: (needed) => {
          const { used, limit } = io.memory(undefined, needed)
          return limit - used
        },
        shouldStop: () => io.isInterrupted() || io.now() > end,
        ...progressOf(bug.id, io),
      })
      io.status("")
      say(rowLine(row, mine, width, io))
      rows.push(row)
    }
  }
  const marks = rows.flatMap(({ cells }) => cells.map(agreement))
  if (options.json === true) io.out(JSON.stringify(matrixJson(rows, profiles, leftOut, corpus), null, 2))
  else
    for (const line of [...remarks(rows, io), ...leftOutLines(leftOut, io), ...summary(rows, profiles, marks)])
      io.out(line)
  if (io.isInterrupted()) return exitInterrupted
  if (marks.some((mark) => wrong.includes(mark))) return exitCodes.violated
  return marks.includes("undecided") ? exitCodes.undecided : 0
}

/** The results that call for a correction of an entry. */
const wrong: readonly Agreement[] = ["differs", "needless", "unsaid"]

const columnWidth = 6
const signs = { found: "●", holds: "·", bounded: "~", impossible: " ", open: "?" } as const satisfies Record<
  Cell["verdict"],
  string
>
const flags = {
  agrees: "",
  explained: "*",
  differs: "!",
  needless: "!",
  unsaid: "!",
  undecided: "",
} as const satisfies Record<Agreement, string>

/** Each row is printed as soon as it is searched, so the widths are fixed before. */
const matrixLine = (label: string, width: number, cells: readonly string[]): string =>
  columns([[label, ...cells]], { widths: [width + 2, ...cells.map(() => columnWidth)], gap: "" }).join("")

/** The versions of a system, as the heads of the columns. */
const header = (profiles: readonly Profile[], width: number): string =>
  matrixLine(
    "",
    width,
    profiles.map((profile) => column(profile, profiles)),
  )

/** The name of a version without the prefix that all names share: `2.0` for `kafka-2.0`. */
function column({ name }: Profile, all: readonly Profile[]): string {
  const prefix = /^[a-z]+-/.exec(name)?.[0] ?? ""
  return all.every((one) => one.name.startsWith(prefix)) ? name.slice(prefix.length) : name
}

function rowLine({ bug, cells }: Row, profiles: readonly Profile[], width: number, io: Io): string {
  const { strong } = paintFor(io)
  const signOf = ({ name }: Profile): string => {
    const cell = cells.find(({ profile }) => profile === name)
    return cell === undefined ? "" : `${signs[cell.verdict]}${flags[agreement(cell)]}`
  }
  return matrixLine(strong(bug.id), width, profiles.map(signOf))
}

function progressOf(id: string, io: Io) {
  let under = ""
  const tell = (distinct: number): void => io.status(`… ${id} under ${under}: ${counted(distinct, "state")}`)
  return {
    onSearch: ({ name }: Profile) => {
      under = name
      tell(0)
    },
    onProgress: ({ distinct }: { readonly distinct: number }) => tell(distinct),
  }
}

/** The differences between the search and the entries, with the explanations that the entries give. */
function remarks(rows: readonly Row[], io: Io): readonly string[] {
  const lines = rows.flatMap(({ bug, cells }) =>
    cells.flatMap((cell) => {
      const says = remark(cell)
      return says === undefined ? [] : wrapped(`${bug.id} in ${cell.profile}: ${says}`, io.width, "  ", "    ")
    }),
  )
  const unsaid = rows
    .filter(({ bug }) => affectedIn(bug) === undefined)
    .flatMap(({ bug }) =>
      wrapped(
        `${bug.id}: \`affected\` and \`fixed\` name no releases by number; add \`versions\``,
        io.width,
        "  ",
        "    ",
      ),
    )
  return [...(lines.length + unsaid.length === 0 ? [] : ["", "Where search and entries differ"]), ...lines, ...unsaid]
}

function remark(cell: Cell): string | undefined {
  const { because } = cell
  switch (agreement(cell)) {
    case "agrees":
    case "unsaid":
      return undefined
    case "explained":
      return `${outcome(cell)}. ${because}`
    case "needless":
      return `${outcome(cell)}, as the entry says. So \`matrix\` has nothing to explain, but says: ${because}`
    case "differs":
      return `${outcome(cell)}. The entry does not explain that: correct it, or add a reason to its \`matrix\``
    case "undecided":
      return `${outcome(cell)}: undecided`
  }
}

function outcome({ verdict, length, depth, states, affected }: Cell): string {
  const claim = affected ? "has it" : "does not have it"
  const said = affected === null ? "" : `, although the entry says that this version ${claim}`
  switch (verdict) {
    case "found":
      return `found in ${counted(length ?? 0, "step")}${affected === true ? "" : said}`
    case "holds":
      return `not found in up to ${counted(depth - 1, "step")} (${counted(states, "state")})${affected === false ? "" : said}`
    case "bounded":
      return `not found in up to ${counted(depth - 1, "step")}; there the search reached the limit of ${counted(states, "state")}`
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

const leftOutLines = (leftOut: readonly LeftOut[], io: Io): readonly string[] =>
  leftOut.length === 0
    ? []
    : ["", "Left out", ...leftOut.flatMap(({ id, why }) => wrapped(`${id}: ${why}`, io.width, "  "))]

function summary(rows: readonly Row[], profiles: readonly Profile[], marks: readonly Agreement[]): readonly string[] {
  const searches = rows
    .flatMap(({ cells }) => cells)
    .filter(({ sameAs, verdict }) => sameAs === null && verdict !== "open" && verdict !== "impossible")
  const unexplained = marks.filter((mark) => wrong.includes(mark)).length
  const undecided = marks.filter((mark) => mark === "undecided").length
  return [
    "",
    "● found  · not found, in up to two steps more than the bug needs  ~ not searched that far  ? not searched",
    "! contradicts the entry  * contradicts the entry, which explains why",
    `${counted(rows.length, "bug")} in ${counted(releases(profiles).length, "version")}, by ${counted(searches.length, "search", "searches")}: ${counted(unexplained, "unexplained difference")}, ${undecided} undecided`,
  ]
}

/** The versions by name. A release of several systems is one of them. */
const releases = (profiles: readonly Profile[]): readonly Pick<Profile, "name" | "version">[] => [
  ...new Map(profiles.map(({ name, version }) => [name, { name, version }])).values(),
]

function matrixJson(rows: readonly Row[], profiles: readonly Profile[], leftOut: readonly LeftOut[], corpus: Corpus) {
  return {
    profiles: releases(profiles),
    bugs: rows.map(({ bug, cells }) => ({
      ...idJson(bug),
      property: bug.property,
      affected: bug.affected,
      fixed: bug.fixed,
      cells: cells.map((cell) => ({ ...cell, agreement: agreement(cell) })),
    })),
    leftOut: leftOut.map(({ id, why }) => ({ ...idJson(entryOf(id, corpus)), why })),
  }
}
