import { existsSync } from "node:fs"
import { join } from "node:path"
import { type BugCorpus, findEntry } from "../../formats/spec/bugs.ts"
import { type CommonError, readCommonErrors } from "../../formats/spec/common-errors.ts"
import { type BugEffect, readEffects } from "../../formats/spec/effects.ts"
import {
  type CatalogueBug,
  listHistoryBugs,
  listMentionedBugs,
  toCatalogueBug,
} from "../../formats/spec/release-bugs.ts"
import { type ReportedIncident, readReportedIncidents } from "../../formats/spec/reported-incidents.ts"
import { readRules } from "../../formats/spec/rules.ts"

/** What `bugs` can find. */
export interface BugCatalogue {
  readonly bugs: readonly CatalogueBug[]
  readonly errors: readonly CommonError[]
  readonly reports: readonly ReportedIncident[]
  readonly effects: readonly BugEffect[]
}

/** An entry of any kind. */
export type CatalogueEntry =
  | { readonly kind: "bug"; readonly bug: CatalogueBug }
  | { readonly kind: "usualCause"; readonly error: CommonError }
  | { readonly kind: "report"; readonly report: ReportedIncident }

export const readCatalogue = (corpus: BugCorpus, root: string): BugCatalogue => ({
  bugs: buildBugCatalogue(corpus, root),
  errors: readCommonErrors(root),
  reports: readReportedIncidents(root),
  effects: readEffects(root),
})

export const listEntries = ({ bugs, errors, reports }: BugCatalogue): readonly CatalogueEntry[] => [
  ...errors.map((error) => ({ kind: "usualCause", error }) as const),
  ...reports.map((report) => ({ kind: "report", report }) as const),
  ...bugs.map((bug) => ({ kind: "bug", bug }) as const),
]

/** The bugs that have an entry, and then those that only `spec/rules` names, in the history of a rule or elsewhere in it. */
export function buildBugCatalogue({ bugs, outOfScope }: BugCorpus, root: string): readonly CatalogueBug[] {
  const folder = join(root, "spec/rules")
  const all = [...bugs, ...outOfScope].map(toCatalogueBug)
  const rules = existsSync(folder) ? readRules(folder) : []
  for (const mentioned of [...rules.flatMap(listHistoryBugs), ...rules.flatMap(listMentionedBugs)])
    if (findEntry(mentioned.id, all) === undefined) all.push(mentioned)
  return all
}
