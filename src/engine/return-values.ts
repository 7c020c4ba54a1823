// Calls a user's guards and effects, and checks what they return. An effect may change its draft or return the next
// state, but an arrow function also returns values by accident, as in `(draft) => draft.log.pop()`. So a returned
// object counts as the next state only if it has the state's keys, and one with nearly those keys is reported as a
// mistake.

import { isPlainRecord } from "../support/collections.ts"
import { editDistance } from "../support/similar-names.ts"
import { isObject, sameData } from "./data.ts"
import { assignment } from "./draft/assignment.ts"
import { backingOf } from "./draft/draft-node.ts"
import { rootKey } from "./initial-states.ts"
import type { Action, Visible } from "./model.ts"
import type { Where } from "./property.ts"
import { countEffect, countGuard } from "./work.ts"

/** Whether an action can happen with a choice. Fails where its guard returns anything but true or false. */
export function runGuard<S>(action: Action<S>, state: Visible<S>, choice: unknown): boolean {
  countGuard()
  return expectBoolean("guard", action.guard(state, choice))
}

/** Checks what a guard, a goal or `isEnd` returned; a forgotten `return` would pass for false, and a promise for true. */
export function expectBoolean(name: string, returned: unknown): boolean {
  if (returned === true || returned === false) return returned
  throw new TypeError(`${name} returned ${describeValue(returned)}; it must return true or false`)
}

/** Checks what a property's `broken` returned. */
export function expectWhereOrNull(returned: Where | null): Where | null {
  if (returned === null || isPlainRecord(returned)) return returned
  throw new TypeError(
    `broken returned ${describeValue(returned)}; return null if the property holds, or an object that locates the violation, such as { broker: 1 }`,
  )
}

/** A value in a few words, for messages. */
export function describeValue(value: unknown): string {
  if (typeof value === "function") return "a function"
  if (!isObject(value)) return typeof value === "string" ? JSON.stringify(value) : String(value)
  if (Array.isArray(value)) return "an array"
  if (isPromise(value)) return "a promise (is the function async?)"
  return isPlainRecord(value) ? "an object" : `a ${value.constructor?.name ?? "non-plain object"}`
}

const isPromise = (value: object): boolean => "then" in value && typeof value.then === "function"

type DraftOf<S> = Parameters<Action<S>["effect"]>[0]

/**
 * Runs an effect on a draft of the state. The effect changes the draft or returns the next state. Whatever else it returns
 * is ignored, since an arrow function may happen to return the value of an assignment or of `push`. Returns whether
 * the effect returned the next state.
 */
export function runEffect<S extends object>(action: Action<S>, draft: DraftOf<S>, choice: unknown): boolean {
  countEffect()
  // The drafts note here the last value that the effect assigns, and whether it has changed anything.
  assignment.last = undefined
  assignment.hasChanged = false
  const result: unknown = action.effect(draft, choice)
  return isObject(result) && result !== draft && adoptReturnedState(draft, result)
}

function adoptReturnedState(draft: object, result: object): boolean {
  // The value of an assignment, or a draft (which has a backing), was returned by accident.
  if (result === assignment.last || backingOf(result) !== undefined) return false
  if (isPromise(result)) {
    ignoreFailure(result)
    throw new TypeError("it returned a promise; steps are synchronous, so the effect must not be async")
  }
  if (!isPlainRecord(result)) return false
  const wanted = Object.keys(draft)
  const given = Object.keys(result)
  if (!sameData(given, wanted) && !hasKeysOfState(given, wanted)) return false
  Object.assign(draft, result)
  return true
}

/**
 * Whether a returned object has the keys of the state. Fails if they are nearly right. It may lack `rootKey`, which the engine has
 * added to a model with several initial states.
 */
function hasKeysOfState(given: readonly string[], wanted: readonly string[]): boolean {
  const missing = wanted.filter((key) => !given.includes(key) && key !== rootKey)
  const unknown = given.filter((key) => !wanted.includes(key))
  if (given.length === 0) return false
  if (missing.length > 0 && unknown.length > 0) {
    const isLikeState =
      given.length - unknown.length >= missing.length ||
      unknown.some((key) => missing.some((name) => editDistance(key, name) <= 2))
    if (assignment.hasChanged || !isLikeState) return false
    throw new TypeError(
      `it changed nothing, and returned a state with ${unknown.join(", ")} in place of ${missing.join(", ")}`,
    )
  }
  if (missing.length > 0)
    throw new TypeError(
      `it returned a state without ${missing.join(", ")}; return all of it, as in { ...state, ${given[0]}: … }`,
    )
  if (unknown.length > 0)
    throw new TypeError(`it returned a state with ${unknown.join(", ")}, which the model's state does not have`)
  return true
}

/**
 * What an async effect does after its first `await` fails too. That must not become an unhandled rejection, since the
 * effect is reported anyway.
 */
function ignoreFailure(promise: object): void {
  Promise.resolve(promise).catch(() => {})
}
