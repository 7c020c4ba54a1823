/**
 * Wraps the functions with which a user has replaced rules of the model. Each call also runs the original rule and
 * compares the two results. That tells whether the replacement ever mattered, where a counterexample depends on it, and
 * which built-in properties no longer apply because they only restate the original rule.
 */
import { sameData } from "../../engine/data.ts"
import { extensionKey, readOwnState } from "../../engine/extend-model.ts"
import { differsOnInvented, guardRule, listReadFields, type RuleFunction } from "./guard-rule.ts"
import { reportCall, reportDifference } from "./rule-decisions.ts"
import type { AppliedExtension, ReplaceableRule, RuleFunctions, RuleUsage } from "./system.ts"

/** The properties that restate a rule, wholly or in part. */
export const listRestating = (rule: ReplaceableRule | undefined): readonly string[] => [
  ...(rule?.restatedBy ?? []),
  ...(rule?.partlyRestatedBy ?? []),
]

/**
 * The named rules of the user, wrapped, in the form that a model takes. Under `extensionKey`, the result also carries
 * the user's state and actions to the model.
 */
export const observeRules = (extension: AppliedExtension, names: readonly string[]): RuleFunctions => ({
  ...Object.fromEntries(names.map((name) => [name, observeRule(extension, name)])),
  ...(extension.added && { [extensionKey]: extension.added }),
})

/** A user's rule that counts its calls, and reports each result that differs from the original's. */
function observeRule({ base, rules, usage, differenceFlags, added }: AppliedExtension, name: string): RuleFunction {
  const counts = usage[name] as RuleUsage
  const index = Object.keys(rules).indexOf(name)
  const rule = rules[name] as RuleFunction
  const guarded = guardRule(name, rule)
  const definition = base.replaceableRules?.[name]
  const restating = listRestating(definition)
  return (input, original) => {
    const inputText = JSON.stringify(input)
    const ownText = added && JSON.stringify(readOwnState())
    // The user's rule with a copy of the user's state, for the trial calls below, which bypass the guard.
    const given: RuleFunction = (other, usualRule) => rule(other, usualRule, ownText && JSON.parse(ownText))
    const result = guarded(inputText, original, ownText)
    const usual = original(input)
    counts.calls += 1
    const differs = !sameData(result, usual)
    reportCall({ rule: name, inputText, differs, differsOn: (other) => differsOnInvented(given, other, original) })
    if (!differs) return result
    counts.differences += 1
    differenceFlags[index] = 1
    reportDifference({
      rule: name,
      result,
      original: usual,
      contradicted: restating.filter((one) => definition?.contradicts?.(one, result as never, usual as never) ?? true),
      listInputs() {
        const shown = [...(definition?.keyInputs ?? []), ...listReadFields(given, input as object, usual)]
        return Object.fromEntries(Object.entries(input as object).filter(([field]) => shown.includes(field)))
      },
    })
    return result
  }
}
