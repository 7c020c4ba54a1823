import { searchBugs } from "../../commands/bugs/search.ts"
import { findUsualCauses } from "../../commands/bugs/usual-causes.ts"
import { describeUnknownId, findEntry } from "../../formats/spec/bugs.ts"
import type { CommonError } from "../../formats/spec/common-errors.ts"
import { affects, type CatalogueBug, type ProductRelease } from "../../formats/spec/release-bugs.ts"
import { QuorateError } from "../../support/errors.ts"
import { findNearest } from "../../support/nearest.ts"
import { formatCount, truncateLine, wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import { describeReleases, describeWorkaround, knownBugToJson } from "../print/known-bug-text.ts"
import type { BugsReport } from "./release.ts"
import { products, releaseName } from "./release-options.ts"

const shownMax = 6

/** What `bugs` can find. */
export interface BugCatalogue {
  readonly bugs: readonly CatalogueBug[]
  readonly errors: readonly CommonError[]
}

/** The entries that some words name or describe. Fails with USAGE if there is none. */
function findMatches({ bugs: all, errors: common }: BugCatalogue, words: readonly string[]): BugCatalogue {
  const unknown = words.filter((word) => findEntry(word, all) === undefined)
  const named = words.flatMap((word) => findEntry(word, all) ?? [])
  const [first] = unknown
  if (first === undefined) return { bugs: named, errors: [] }
  const ids = all.map(({ id }) => id)
  const isLikeId = (word: string): boolean =>
    /^[a-z]*[-_ ]?\d+$/i.test(word) || (/^\S+-\S+$/.test(word) && findNearest(word, ids) !== undefined)
  const query = unknown.join(" ")
  const found = unknown.every(isLikeId) ? [] : searchBugs(all, query)
  const errors = findUsualCauses(common, query)
  if (found.length + errors.length > 0) return { bugs: [...new Set([...named, ...found])], errors }
  if (unknown.every((word) => isLikeId(word) || /^\S+-\S+$/.test(word)))
    throw new QuorateError("USAGE", `bugs: ${describeUnknownId(first, all)}`)
  throw new QuorateError(
    "USAGE",
    `bugs: no known bug or common error matches ${JSON.stringify(truncateLine(query, 80))}. Most errors come from the configuration or the network. Try other words, such as the exception's name alone, or list a release's bugs with --kafka VERSION`,
  )
}

const productOf = ({ system }: CatalogueBug): ProductRelease["product"] => (system === "zookeeper" ? system : "kafka")

/** Null if the affected releases are unknown, or if the bug is in the other product. */
const isIn = (bug: CatalogueBug, release: ProductRelease): boolean | null =>
  bug.releases === undefined || productOf(bug) !== release.product ? null : affects(bug, release)

function describeVerdict(bug: CatalogueBug, release: ProductRelease): string {
  const product = productOf(bug)
  if (product !== release.product) return `This is a ${products[product]} bug; check your release with --${product}.`
  const has = isIn(bug, release)
  if (has === null) return `${releaseName(release)} may have it.`
  return `${releaseName(release)} ${has ? "has" : "does not have"} it.`
}

/** The usual causes of an error, then the matching bugs. Bugs of the given releases come first. */
export function reportMatches(
  catalogue: BugCatalogue,
  words: readonly string[],
  releases: readonly ProductRelease[],
  showsAll: boolean,
  io: Io,
): BugsReport {
  const { strong, faint } = createStyles(io)
  const rank = (bug: CatalogueBug): number => Number(releases.some((release) => affects(bug, release)))
  const { bugs, errors } = findMatches(catalogue, words)
  const found = bugs.toSorted((a, b) => rank(b) - rank(a))
  const shown = showsAll ? found : found.slice(0, errors.length > 0 ? shownMax / 2 : shownMax)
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
    lines: [...causeLines, ...(found.length > 0 ? bugLines : ["No known bug matches this error."])],
    json: {
      releases,
      usualCauses: errors.map(({ id, cause, check }) => ({ id, cause, check })),
      matches: found.map((bug) => ({ ...knownBugToJson(bug), inReleases: releases.map((one) => isIn(bug, one)) })),
    },
  }
}
