// An effect gets drafts of the state's objects, but its choice as it is. So `network.indexOf(message)` is -1, although the message
// came from that array. This finds such an effect by running it once more, with the drafts in its choice.

import type { Draft } from "immer"
import { QuorateError } from "../../../support/errors.ts"
import { isObject, sameData } from "../../data.ts"
import { draftNodeOf } from "../../draft/draft-node.ts"
import { applyEffect } from "../../draft/index.ts"
import type { EnabledStep, Model } from "../../model.ts"
import type { Violation } from "../../report.ts"
import { runEffect } from "../../return-values.ts"
import { followSteps } from "../../walk.ts"

/** Fails with BAD_MODEL where the effect of a step looks for its choice in the draft by identity. */
export function checkChoiceIdentity<S extends object>(before: S, step: EnabledStep<S>, after: S): void {
  const { action, choice, definition } = step
  if (typeof definition.choices !== "function" || !isObject(choice)) return
  const path = [choice, ...Object.values(choice)].map((part) => findPath(before, part)).find(Boolean)
  if (path === undefined) return
  const other = takeWithDraftAt(path, before, step)
  if (other === undefined || sameData(other, after)) return
  throw new QuorateError(
    "BAD_MODEL",
    `action ${action}: its effect compares a draft with its choice, which came from ${path.join(".")}. The two are never the same object, so ===, indexOf and includes do not find it. Compare their fields, or keep such items in a set or bag and use its delete`,
  )
}

/** The same for each step of a counterexample. */
export function checkChoicesOf<S extends object>(
  model: Model<S>,
  { steps: first, healing = [], loop = [] }: Violation,
): void {
  const { steps, states } = followSteps(model, [...first, ...healing, ...loop])
  for (const [at, step] of steps.entries()) checkChoiceIdentity(states[at] as S, step, states[at + 1] as S)
}

/** Undefined where the results cannot be compared, because the effect has changed that draft or cannot use it. */
function takeWithDraftAt<S extends object>(
  path: readonly string[],
  before: S,
  { definition, choice }: EnabledStep<S>,
): S | undefined {
  const partAt = (state: object): object => path.reduce((part, name) => Reflect.get(part, name), state)
  let isComparable = false
  try {
    const after = applyEffect(before, (draft: Draft<S>) => {
      const item = partAt(draft)
      runEffect(definition, draft, replaceIn(choice as object, partAt(before), item))
      isComparable = draftNodeOf(item)?.isModified === false
    })
    return isComparable ? after : undefined
  } catch {
    return undefined
  }
}

function replaceIn(choice: object, item: object, draft: object): object {
  if (choice === item) return draft
  const entries = Object.entries(choice).map(([name, part]) => [name, part === item ? draft : part])
  return Object.assign(Array.isArray(choice) ? [] : {}, Object.fromEntries(entries))
}

/** The first place in a value that holds this very object. */
export function findPath(value: object, wanted: unknown): readonly string[] | undefined {
  if (!isObject(wanted)) return undefined
  for (const [name, part] of Object.entries(value)) {
    const rest = part === wanted ? [] : isObject(part) ? findPath(part, wanted) : undefined
    if (rest !== undefined) return [name, ...rest]
  }
  return undefined
}
