import { existsSync } from "node:fs"
import { join } from "node:path"
import { type BugCorpus, findEntry } from "../../formats/spec/bugs.ts"
import type { CommonError } from "../../formats/spec/common-errors.ts"
import {
  type CatalogueBug,
  listHistoryBugs,
  listMentionedBugs,
  toCatalogueBug,
} from "../../formats/spec/release-bugs.ts"
import type { ReportedIncident } from "../../formats/spec/reported-incidents.ts"
import { readRules } from "../../formats/spec/rules.ts"

/** What `bugs` can find. */
export interface BugCatalogue {
  readonly bugs: readonly CatalogueBug[]
  readonly errors: readonly CommonError[]
  readonly reports: readonly ReportedIncident[]
}

/** All entries, and then what only the rules mention. */
export function buildBugCatalogue({ bugs, outOfScope }: BugCorpus, root: string): readonly CatalogueBug[] {
  const folder = join(root, "spec/rules")
  const all = [...bugs, ...outOfScope].map(toCatalogueBug)
  const rules = existsSync(folder) ? readRules(folder) : []
  for (const mentioned of [...rules.flatMap(listHistoryBugs), ...rules.flatMap(listMentionedBugs)])
    if (findEntry(mentioned.id, all) === undefined) all.push(mentioned)
  return all
}
