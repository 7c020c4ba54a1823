import { existsSync } from "node:fs"
import { join } from "node:path"
import { explainViolation } from "../../commands/bugs/explain-violation.ts"
import { readBugEntry, readBugs } from "../../formats/spec/bugs.ts"
import { profileIn } from "../../formats/spec/configuration.ts"
import { type CatalogueBug, toCatalogueBug } from "../../formats/spec/defects.ts"
import { remedyTexts } from "../print/defect-text.ts"
import type { Replayed } from "./outcome.ts"

/** The bug that a trace of the package names. For another trace about a release, the bugs that explain its violation. */
export function knownBugsOf(
  { trace, judgement }: Pick<Replayed, "trace" | "judgement">,
  root: string,
): readonly CatalogueBug[] {
  const folder = join(root, "spec/bugs")
  const [, id] = /^([\w-]+): /.exec(trace.data.says ?? "") ?? []
  const entry = id !== undefined && existsSync(join(folder, `${id}.yaml`)) ? readBugEntry(id, folder) : ""
  if (typeof entry !== "string") return [toCatalogueBug(entry)]
  if (judgement.kind !== "violated" || profileIn(trace.system, trace.config) === null || !existsSync(folder)) return []
  return explainViolation(trace.data, trace, readBugs(folder)).map(({ bug }) => toCatalogueBug(bug))
}

export const bugTexts = (defect: CatalogueBug): readonly string[] =>
  remedyTexts(defect).map((text, at) => (at === 0 ? `Known bug ${defect.id}. ${text}` : text))
