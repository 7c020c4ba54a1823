// Adds a user's state and actions to a model.
//
// Invariants:
// 1. The added state is the key `own`. Only added actions change it, and they change nothing that the model's properties rely on.
// 2. Rules are called deep inside the model's guards and effects, which do not pass the state on. So each action publishes the state on
//    which it runs. `readOwnState` reads through it, and the engines record that read like any other.
import { invariant, QuorateError } from "../support/errors.ts"
import { deepFreeze, isWriteToFrozen } from "./data.ts"
import { current, original } from "./draft/index.ts"
import type { Action, Model } from "./model.ts"
import { runEffect } from "./return-values.ts"

/** The state of a model with your own state: `Extended<KraftCluster, { asked: number[] }>`. */
export type Extended<S, Own> = S & { readonly own: Own }

/** What a user adds to a model. */
export interface ModelExtension {
  readonly state: Readonly<Record<string, unknown>>
  readonly actions: readonly Action<object>[]
}

/** The key under which replaced rules carry their extension, so that it reaches every model that is built with them. */
export const extensionKey: unique symbol = Symbol("extension")

type ExtendedState = Extended<Record<string, unknown>, ModelExtension["state"]>

let running: object | undefined

/** The added state, as the running guard or effect sees it. */
export function readOwnState(): unknown {
  invariant(running !== undefined, "a rule with state was called outside an action")
  return current((running as ExtendedState).own)
}

/** `writable` names the keys beside `own` through which an added action can make a request to the model. */
export function extendModel<S extends object>(
  given: Model<S>,
  { state, actions }: ModelExtension,
  writable: readonly string[] = [],
): Model<S> {
  const model = given as unknown as Model<object>
  if (Object.hasOwn(model.initial, "own"))
    throw new QuorateError(
      "BAD_MODEL",
      `the state of the model ${model.name} has the key own, which added state and actions need. Rename that key`,
    )
  const taken = actions.find(({ name }) => model.actions.some((one) => one.name === name))
  if (taken !== undefined)
    throw new QuorateError(
      "BAD_MODEL",
      `action ${taken.name}: the model ${model.name} has an action of that name. Rename yours`,
    )
  return {
    ...model,
    initial: { ...model.initial, own: state },
    components: { ...model.components, own: "each" },
    actions: [...model.actions.map(publishState), ...actions.map((one) => confineAction(one, ["own", ...writable]))],
  } as unknown as Model<S>
}

/** The same action, which sets `running` to its state while its choices, its guard or its effect run. */
function publishState(action: Action<object>): Action<object> {
  const { choices, guard, effect } = action
  const publishing =
    <Result>(run: (state: object, choice: unknown) => Result) =>
    (state: object, choice?: unknown): Result => {
      const outer = running
      running = state
      try {
        return run(state, choice)
      } finally {
        running = outer
      }
    }
  return {
    ...action,
    choices: typeof choices === "function" ? publishing(choices) : choices,
    guard: publishing(guard),
    effect: publishing(effect),
  }
}

/**
 * Restricts an added action: it reads the whole state, but can change only the `writable` keys. The search sets the model's budgets by
 * the scenario, so an added action spends from `own.budgets` instead.
 */
function confineAction(action: Action<object>, writable: readonly string[]): Action<object> {
  const { spends, ...unbudgeted } = action
  const isOwnBudgets = (key: string): boolean => key === "budgets" && spends !== undefined
  const read = (state: object, key: string): unknown =>
    isOwnBudgets(key) ? (state as ExtendedState).own.budgets : (state as ExtendedState)[key]
  return {
    ...unbudgeted,
    guard: (state, choice) =>
      action.guard(spends === undefined ? state : newView(state, (key) => read(state, key), []), choice),
    effect(draft, choice) {
      const frozen: Record<string, unknown> = {}
      function readDraft(key: string): unknown {
        if (writable.includes(key) || isOwnBudgets(key)) return read(draft, key)
        frozen[key] ??= deepFreeze(original(read(draft, key)))
        return frozen[key]
      }
      try {
        runEffect(action, newView(draft, readDraft, writable), choice)
      } catch (cause) {
        if (!isWriteToFrozen(cause)) throw cause
        throw new TypeError(`${cause.message}. ${onlyOwn}`, { cause })
      }
    },
  }
}

const onlyOwn = "An added action can change only draft.own. To change what the cluster does, replace a rule"

/** A state whose keys are read on demand, because the engines memoize by reads. */
function newView(state: object, read: (key: string) => unknown, writable: readonly string[]): object {
  return new Proxy(Object.fromEntries(Object.keys(state).map((key) => [key, null])), {
    get: (keys, key) => (Object.hasOwn(keys, key) ? read(key as string) : undefined),
    set(_keys, key: string, value) {
      // An effect that returns the next state assigns all keys, so it may assign any key the value that it has.
      if (value === read(key)) return true
      if (writable.includes(key)) return Reflect.set(state, key, value)
      throw new TypeError(`it changed ${key}. ${onlyOwn}`)
    },
  })
}
