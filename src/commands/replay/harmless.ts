import { sameData } from "../../engine/data.ts"
import { ruleChoicesIn } from "../../formats/spec/choices.ts"
import { profilePath } from "../../formats/spec/configuration.ts"
import { replacedRules } from "../../formats/spec/extension.ts"
import { judgeTrace } from "../../formats/trace/judge.ts"
import type { Trace } from "../../formats/trace/read.ts"
import { type DataPath, formatPath } from "../../support/problem.ts"
import { partAt } from "../../support/validate.ts"

/**
 * Why the steps of a trace do not violate its property:
 * - `fixed`: they violate it as they were recorded, and `--set` has made them harmless;
 * - `avoided`: `--set` has only made some of them impossible, for example with a smaller budget;
 * - `not-reproduced`: they do not violate it as they were recorded either.
 */
export type NoViolationOutcome = "fixed" | "avoided" | "not-reproduced"

/** The rules that `--module` replaces, and that were the original ones when the trace was recorded. */
export const addedRules = ({ system, data }: Trace): readonly string[] =>
  replacedRules(system).filter((name) => !data.module?.rules?.includes(name))

/**
 * `hasSkipped` says whether some steps were impossible. `recorded` reads the same trace without `--set`, and without
 * the `addedRules`.
 */
export function explainNoViolation(trace: Trace, hasSkipped: boolean, recorded: () => Trace): NoViolationOutcome {
  const hasAddedRules = addedRules(trace).length > 0
  if (trace.overrides.length === 0 && !hasAddedRules) return "not-reproduced"
  const before = recorded()
  if (judgeTrace(before).kind !== "violated") return "not-reproduced"
  return !hasSkipped || (!hasAddedRules && hasOnlyFixes(before, trace)) ? "fixed" : "avoided"
}

/**
 * Each value of a rule choice has a label: deliberately `wrong`, of an `older` release, a `setting` of the real system,
 * `current`, or a fix that is `unreleased`. A higher rank is better. The rules of a user's model have no labels.
 */
const ranks: Readonly<Record<string, number>> = { wrong: 0, older: 1, setting: 2, current: 2, unreleased: 3 }

/** Whether `--set` has only corrected rules, one by one or with a later release. A setting only changes how a system is used. */
function hasOnlyFixes(before: Trace, { system, config, overrides }: Trace): boolean {
  const isChanged = ({ path }: { readonly path: DataPath }): boolean =>
    !sameData(partAt(before.config, path), partAt(config, path))
  const changes = ruleChoicesIn(system, before.config)
    .filter(isChanged)
    .map(({ id, path, labels }) => {
      // The defaults make any change of a rule without labels count as a fix. So does a change between two `older`
      // values.
      const [was = 0, is = 1] = [before.config, config].map((one) => ranks[labels?.[String(partAt(one, path))] ?? ""])
      return { id, isWorse: is < was, isFix: is > was || is === ranks.older }
    })
  const fixes = [formatPath(profilePath(system) ?? []), ...changes.filter((one) => one.isFix).map(({ id }) => id)]
  return (
    !changes.some((one) => one.isWorse) &&
    overrides.filter(isChanged).every(({ path }) => fixes.includes(formatPath(path)))
  )
}
