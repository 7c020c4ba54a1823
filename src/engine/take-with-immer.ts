import { type Draft, Immer } from "immer"
import { isPassing, QuorateError } from "../support/errors.ts"
import { runEffect } from "./answers.ts"
import { dataText, frozen, isObject, sameData } from "./data.ts"
import { changed } from "./draft/index.ts"
import type { EnabledStep } from "./model.ts"
import { brokenAction } from "./walk.ts"

/** An instance of our own, because a project may change the settings of the global one. */
const { produce } = new Immer()

/** How the engines of JavaScript refuse to change a frozen object. */
const frozenMessage = /read.?only|not extensible|non-configurable|(cannot|unable to) (delete|remove)/i

/**
 * The state after an enabled step, computed by immer's `produce`. The step also runs on our own drafts, which searches use.
 * Fails with BAD_MODEL where the two disagree.
 *
 * Only our drafts let an effect assign a frozen value and then change it. For such a step, their result stands unchecked.
 */
export function takeWithImmer<S extends object>(state: S, step: EnabledStep<S>): S {
  const { definition, choice } = step
  let returnsState = false
  let ours: S
  try {
    ours = changed(state, (draft: Draft<S>) => {
      returnsState = runEffect(definition, draft, choice)
    })
  } catch (cause) {
    throw brokenAction(definition, "effect", choice, cause)
  }
  let immers: S
  try {
    immers = produce(state, (draft: Draft<S>) => {
      const result: unknown = definition.effect(draft, choice)
      if (returnsState) Object.assign(draft, result)
    })
  } catch (cause) {
    if (isPassing(cause)) throw cause
    if (cause instanceof TypeError && frozenMessage.test(cause.message)) return ours
    throw disagreement(step, `it fails only with immer (${String(cause)})`, { cause })
  }
  if (!sameData(immers, ours)) throw disagreement(step, difference(immers, ours, []))
  return frozen(immers)
}

/** The first place where two different values differ. */
function difference(immers: unknown, ours: unknown, path: readonly string[]): string {
  if (isObject(immers) && isObject(ours))
    for (const key of Object.keys({ ...immers, ...ours })) {
      const one = Reflect.get(immers, key)
      const other = Reflect.get(ours, key)
      if (!sameData(one, other)) return difference(one, other, [...path, key])
    }
  return `${path.join(".")} is ${dataText(immers)} with immer, and ${dataText(ours)} with the drafts of Quorate`
}

const disagreement = <S>({ action, choice }: EnabledStep<S>, what: string, options?: ErrorOptions): QuorateError =>
  new QuorateError(
    "BAD_MODEL",
    `action ${action}: its effect at ${dataText(choice)} gave two results: ${what}. An effect may depend only on the state and its choice, which --verify checks. If this one does, please report a bug in Quorate`,
    options,
  )
