// Ranks all entries by BM25, for a question that is too long or too loosely worded to match. The result is a hint for a reader, and
// never a match: it has no threshold that would say that an entry is about the same problem.

import MiniSearch from "minisearch"
import type { CommonError } from "../../formats/spec/common-errors.ts"
import { type CatalogueBug, modeOf } from "../../formats/spec/release-bugs.ts"
import type { ReportedIncident } from "../../formats/spec/reported-incidents.ts"
import type { BugCatalogue } from "./catalogue.ts"
import { sharesSubjects } from "./subjects.ts"
import { extractTerms } from "./words.ts"

/** An entry of any kind. */
export type CatalogueEntry =
  | { readonly kind: "bug"; readonly bug: CatalogueBug }
  | { readonly kind: "usualCause"; readonly error: CommonError }
  | { readonly kind: "report"; readonly report: ReportedIncident }

/** A reader compares each of these with the question, so more would be noise. */
const nearestMax = 3
/** Nearly every text shares one word with some entry. */
const sharedWordsMin = 2
/** The usual parameters. MiniSearch's own add a bonus for each shared word, which favours long entries. */
const bm25 = { k: 1.2, b: 0.75, d: 0 }
/** The words of a pair also score on their own. */
const wordPairBoost = 0.5

const isPair = (term: string): boolean => term.includes(" ")

function describeEntry(entry: CatalogueEntry): readonly string[] {
  switch (entry.kind) {
    case "bug": {
      const { says, system, takes = "", symptoms = [] } = entry.bug
      return [says, system, modeOf(entry.bug) ?? "", takes, ...symptoms]
    }
    case "usualCause":
      return [entry.error.cause, ...entry.error.messages, ...entry.error.symptoms]
    case "report": {
      const { about, happened, model } = entry.report
      return [about, happened, model === "cluster" ? "Kafka" : model]
    }
  }
}

/** The few entries with the question's subject whose words are nearest to it, best first. */
export function findNearestEntries(
  { bugs, errors, reports }: BugCatalogue,
  question: string,
): readonly CatalogueEntry[] {
  const entries: readonly CatalogueEntry[] = [
    ...bugs.map((bug) => ({ kind: "bug", bug }) as const),
    ...errors.map((error) => ({ kind: "usualCause", error }) as const),
    ...reports.map((report) => ({ kind: "report", report }) as const),
  ]
  const texts = entries.map((entry) => describeEntry(entry).join("\n"))
  const index = new MiniSearch({ fields: ["text"], tokenize: extractTerms })
  index.addAll(texts.map((text, id) => ({ id, text })))
  return (
    index
      .search(question, {
        tokenize: (text) => [...new Set(extractTerms(text))],
        boostTerm: (term) => (isPair(term) ? wordPairBoost : 1),
        bm25,
      })
      .filter(({ queryTerms }) => queryTerms.filter((term) => !isPair(term)).length >= sharedWordsMin)
      // MiniSearch multiplies each score by the number of shared terms, which favours long entries too.
      .toSorted((a, b) => b.score / b.queryTerms.length - a.score / a.queryTerms.length)
      .filter(({ id }) => sharesSubjects(question, texts[id] ?? ""))
      .slice(0, nearestMax)
      .flatMap(({ id }) => entries[id] ?? [])
  )
}
