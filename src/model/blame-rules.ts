import { extensionKey, type ModelExtension } from "../engine/extend-model.ts"
import type { Model } from "../engine/index.ts"
import { QuorateError, shouldPropagate, withoutBugPrefix } from "../support/errors.ts"
import type { Rules } from "./rules.ts"

/** The extension: the state and the actions that a user has added. The rules carry it under a symbol, so it reaches each model. */
export const extensionOf = (rules: Rules | undefined): ModelExtension | undefined =>
  (rules as { readonly [extensionKey]?: ModelExtension } | undefined)?.[extensionKey]

/** Whether the user has replaced a rule or added an extension. Unlike `Object.keys`, `Reflect.ownKeys` also finds that symbol. */
export const hasRules = (rules: Rules): boolean => Reflect.ownKeys(rules).length > 0

/** The error for something that happens only with a user's rules or actions. */
export function newRulesError(rules: Rules, problem: string, options?: ErrorOptions): QuorateError {
  const names = Object.keys(rules)
  const changes = [names.length > 0 && `rules (${names.join(", ")})`, extensionOf(rules) && "actions"].filter(Boolean)
  return new QuorateError("BAD_MODEL", `with your ${changes.join(" and ")}, ${problem}`, options)
}

/**
 * The model asserts what the original rules guarantee. If such an assertion fails with a user's rules, the error names them. Our
 * own errors pass unchanged, and so do interruptions and a lack of memory (`shouldPropagate`). `withoutBugPrefix` removes the
 * words with which an assertion blames Quorate.
 */
export function blameRules<S extends object>(model: Model<S>, rules: Rules): Model<S> {
  if (!hasRules(rules)) return model
  function wrap<State, Result>(run: (state: State, choice: unknown) => Result): typeof run {
    return (state, choice) => {
      try {
        return run(state, choice)
      } catch (cause) {
        if (cause instanceof QuorateError || shouldPropagate(cause)) throw cause
        const detail = withoutBugPrefix(String(cause))
        throw newRulesError(
          rules,
          `a run reached a state from which the model cannot continue (${detail}). Check all properties to find an earlier violation`,
          { cause },
        )
      }
    }
  }
  return {
    ...model,
    actions: model.actions.map((one) => ({ ...one, guard: wrap(one.guard), effect: wrap(one.effect) })),
  }
}
