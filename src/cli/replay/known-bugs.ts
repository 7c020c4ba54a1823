import { existsSync } from "node:fs"
import { join } from "node:path"
import { explainViolation } from "../../commands/bugs/explain-violation.ts"
import { readBugEntry, readBugs } from "../../formats/spec/bugs.ts"
import { profileIn } from "../../formats/spec/configuration.ts"
import { type CatalogueBug, toCatalogueBug } from "../../formats/spec/release-bugs.ts"
import { shownStepsMax } from "../../formats/trace/timeline.ts"
import { findTracedBugId } from "../../formats/trace/traced-bug.ts"
import { describeRemedies } from "../print/known-bug-text.ts"
import type { ReplayedTrace } from "./outcome.ts"

/** The bug that a trace of the package names. For an incident, or another trace about a release, the bugs that explain its violation. */
export function findKnownBugs(
  { trace, judgement }: Pick<ReplayedTrace, "trace" | "judgement">,
  root: string,
): readonly CatalogueBug[] {
  const folder = join(root, "spec/bugs")
  const id = findTracedBugId(trace.data.says)
  const traced = readCatalogueBugs(id === undefined ? [] : [id], root)
  if (traced.length > 0) return traced
  const isOfRelease = trace.incident !== undefined || profileIn(trace.system, trace.config) !== null
  if (judgement.kind !== "violated" || !isOfRelease || !existsSync(folder)) return []
  // Each bug would need another replay of a run that is too long to show.
  if (trace.incident !== undefined && judgement.step > shownStepsMax) return []
  const steps = trace.incident === undefined ? trace.data.steps : trace.data.steps.slice(0, judgement.step)
  return explainViolation({ ...trace.data, steps }, trace, readBugs(folder)).map(({ bug }) => toCatalogueBug(bug))
}

/** Leaves out the ids that have no entry. */
export function readCatalogueBugs(ids: readonly string[], root: string): readonly CatalogueBug[] {
  const folder = join(root, "spec/bugs")
  return ids.flatMap((id) => {
    const entry = existsSync(join(folder, `${id}.yaml`)) ? readBugEntry(id, folder) : ""
    return typeof entry === "string" ? [] : toCatalogueBug(entry)
  })
}

export const describeKnownBug = (bug: CatalogueBug): readonly string[] =>
  describeRemedies(bug).map((text, at) => (at === 0 ? `Known bug ${bug.id}. ${text}` : text))
