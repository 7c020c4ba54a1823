// Answers `quorate bugs WORDS`. The catalogue has three kinds of entries: known bugs, common errors with their usual
// cause, and public reports of incidents. The "nearest" entries only share some words with the question, and are
// printed as hints.
import type { BugCatalogue } from "../../commands/bugs/catalogue.ts"
import { type CatalogueEntry, findNearestEntries } from "../../commands/bugs/nearest.ts"
import { searchBugs } from "../../commands/bugs/search.ts"
import { searchReports } from "../../commands/bugs/search-reports.ts"
import { listUnmodelledSubjects } from "../../commands/bugs/subjects.ts"
import { findUsualCauses } from "../../commands/bugs/usual-causes.ts"
import { stemWords } from "../../commands/bugs/words.ts"
import { describeUnknownId, findEntry } from "../../formats/spec/bugs.ts"
import { affects, type CatalogueBug, type ProductRelease, productNames } from "../../formats/spec/release-bugs.ts"
import { QuorateError } from "../../support/errors.ts"
import { findNearest } from "../../support/nearest.ts"
import { formatCount, formatList, truncateLine, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { describeReleases, describeWorkaround, knownBugToJson } from "../print/known-bug-text.ts"
import { UsageErrorWithHints } from "../usage-hints.ts"
import { formatIncident, incidentToJson } from "./incidents.ts"
import { formatNearest, nearestToJson } from "./nearest.ts"
import type { BugsReport } from "./release.ts"
import { releaseName } from "./release-options.ts"

const shownMax = 6

/** Fewer different words are keywords, which either match or do not. More are a sentence, which can match the wrong entry. */
const sentenceWordsMin = 4

/** `query` has the words that name no entry. */
interface Matches extends BugCatalogue {
  readonly query: string
}

/** The entries that some words name or describe. Fails with USAGE for an unknown id. */
function findMatches(catalogue: BugCatalogue, words: readonly string[]): Matches {
  const { bugs: all, errors: common } = catalogue
  const namedReports = catalogue.reports.filter(({ name }) => words.includes(name))
  const isKnown = (word: string): boolean =>
    findEntry(word, all) !== undefined || namedReports.some(({ name }) => name === word)
  const unknown = words.filter((word) => !isKnown(word))
  const named = words.flatMap((word) => findEntry(word, all) ?? [])
  const query = unknown.join(" ")
  const [first] = unknown
  if (first === undefined) return { query, bugs: named, errors: [], reports: namedReports }
  const ids = all.map(({ id }) => id)
  // A word that looks like a bug id is not searched for in the texts of bugs and reports. Without a match, it is
  // reported as an unknown id.
  const isLikeId = (word: string): boolean =>
    /^[a-z]*[-_ ]?\d+$/i.test(word) || (/^\S+-\S+$/.test(word) && findNearest(word, ids) !== undefined)
  const found = unknown.every(isLikeId) ? [] : searchBugs(all, query)
  const errors = findUsualCauses(common, query)
  const reports = unknown.every(isLikeId) ? [] : searchReports(catalogue.reports, query)
  if (found.length + errors.length + reports.length > 0)
    return {
      query,
      bugs: [...new Set([...named, ...found])],
      errors,
      reports: [...new Set([...namedReports, ...reports])],
    }
  if (unknown.every((word) => isLikeId(word) || /^\S+-\S+$/.test(word)))
    throw new QuorateError("USAGE", `bugs: ${describeUnknownId(first, all)}`)
  return { query, bugs: [], errors: [], reports: [] }
}

/** The error for a question that nothing matches. It lists the nearest entries. */
function explainNoMatch(catalogue: BugCatalogue, query: string, io: Io): QuorateError {
  const outside = listUnmodelledSubjects(query)
  const reason =
    outside.length > 0
      ? `Quorate does not model ${formatList(outside, "or")}`
      : "Most errors come from the configuration or the network"
  const nearest = findNearestEntries(catalogue, query)
  const hints = {
    // They go to stderr, which may not be a terminal.
    lines: nearest.length === 0 ? [] : [...formatNearest(nearest, { ...io, hasColour: false }), ""],
    json: { nearest: nearest.map((entry) => nearestToJson(entry, io.program)) },
  }
  return new UsageErrorWithHints(
    `bugs: no known bug or common error matches ${JSON.stringify(truncateLine(query, 80))}, and no report. ${reason}. Try other words, such as the exception's name alone, or list a release's bugs with --kafka VERSION`,
    hints,
  )
}

/** The nearest entries that a sentence does not match. A common error needs none, because its message identifies it. */
function listOtherNearest(
  catalogue: BugCatalogue,
  { query, bugs, errors, reports }: Matches,
): readonly CatalogueEntry[] {
  if (errors.length > 0 || !/\s/.test(query) || new Set(stemWords(query)).size < sentenceWordsMin) return []
  const isMatch = (entry: CatalogueEntry): boolean =>
    (entry.kind === "bug" && bugs.includes(entry.bug)) || (entry.kind === "report" && reports.includes(entry.report))
  return findNearestEntries(catalogue, query).filter((entry) => !isMatch(entry))
}

const productOf = ({ system }: CatalogueBug): ProductRelease["product"] => (system === "zookeeper" ? system : "kafka")

/** Null if the affected releases are unknown, or if the bug is in the other product. */
const isIn = (bug: CatalogueBug, release: ProductRelease): boolean | null =>
  bug.releases === undefined || productOf(bug) !== release.product ? null : affects(bug, release)

function describeVerdict(bug: CatalogueBug, release: ProductRelease): string {
  const product = productOf(bug)
  if (product !== release.product)
    return `This is a ${productNames[product]} bug; check your release with --${product}.`
  const has = isIn(bug, release)
  if (has === null) return `${releaseName(release)} may have it.`
  return `${releaseName(release)} ${has ? "has" : "does not have"} it.`
}

/** The usual causes of an error, then similar reports, then the matching bugs. Bugs of the given releases come first. Fails with USAGE if nothing matches. */
export function reportMatches(
  catalogue: BugCatalogue,
  words: readonly string[],
  releases: readonly ProductRelease[],
  showsAll: boolean,
  io: Io,
): BugsReport {
  const { strong, faint } = createStyles(io)
  const rank = (bug: CatalogueBug): number => Number(releases.some((release) => affects(bug, release)))
  const matches = findMatches(catalogue, words)
  const { query, bugs, errors, reports } = matches
  if (bugs.length + errors.length + reports.length === 0) throw explainNoMatch(catalogue, query, io)
  const nearest = listOtherNearest(catalogue, matches)
  const found = bugs.toSorted((a, b) => rank(b) - rank(a))
  const shown = showsAll ? found : found.slice(0, errors.length + reports.length > 0 ? shownMax / 2 : shownMax)
  const more =
    found.length === shown.length
      ? ""
      : ` --all adds ${formatCount(found.length - shown.length, "more match", "more matches")}.`
  const formatMatch = (bug: CatalogueBug): readonly string[] => {
    const facts = [
      ...new Set(releases.map((release) => describeVerdict(bug, release))),
      describeReleases(bug),
      ...describeWorkaround(bug),
    ]
    return [
      ...wrapText(`${strong(bug.id)}: ${bug.says}`, io.width, "", "  "),
      ...(bug.symptoms ? wrapText(`Symptoms: ${bug.symptoms.join("; ")}`, io.width, "  ").map(faint) : []),
      ...wrapText(facts.join(" "), io.width, "  "),
      "",
    ]
  }
  const causeLines = errors.flatMap(({ cause, check }) => [
    ...wrapText(`${strong("Usual cause")}: ${cause}`, io.width, "", "  "),
    ...wrapText(`What to check: ${check}`, io.width, "  "),
    "",
  ])
  const bugLines = [
    ...(errors.length > 0 ? ["If you have ruled that out, these known bugs have a similar symptom:", ""] : []),
    ...shown.flatMap(formatMatch),
    ...wrapText(`A symptom can have other causes. ${io.program} bugs ID shows one bug.${more}`, io.width).map(faint),
  ]
  return {
    lines: [
      ...causeLines,
      ...reports.flatMap((report) => formatIncident(report, io)),
      ...(found.length > 0 ? bugLines : ["No known bug matches this error."]),
      ...formatNearest(nearest, io),
    ],
    json: {
      releases,
      usualCauses: errors.map(({ id, cause, check }) => ({ id, cause, check })),
      reports: reports.map((report) => incidentToJson(report, io.program)),
      matches: found.map((bug) => ({ ...knownBugToJson(bug), inReleases: releases.map((one) => isIn(bug, one)) })),
      nearest: nearest.map((entry) => nearestToJson(entry, io.program)),
    },
  }
}
