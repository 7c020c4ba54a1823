import { QuorateError } from "../support/errors.ts"
import { meant } from "../support/similar-names.ts"
import { described } from "./answers.ts"
import { isPlainRecord, notPlain } from "./intern.ts"
import { type Action, type ActionKind, type Components, componentsOf, type Model } from "./model.ts"
import type { Property } from "./property.ts"

const kindsOfActions: readonly ActionKind[] = ["protocol", "workload", "fault", "healing"]
const splits: readonly Components<{ key: unknown }>["key"][] = ["one", "each", "eachField"]
const keysOfActions = ["name", "kind", "cites", "spends", "choices", "guard", "effect"]
const keysOfProperties = [
  "name",
  "kind",
  "says",
  "individual",
  "cites",
  "parts",
  "broken",
  "reached",
  "isEnd",
  "faultsStay",
  "isNotice",
  "partOf",
]

/** The function that checks each kind of property. */
const judgedBy: ReadonlyMap<unknown, string> = new Map<Property<never>["kind"], string>([
  ["always", "broken"],
  ["alwaysNext", "broken"],
  ["sometimes", "reached"],
  ["afterHealing", "broken"],
  ["noDeadlock", "isEnd"],
])

type Definition = Readonly<Record<string, unknown>>

/** Fails with BAD_MODEL where a model is not one, and says what to write: not every author has types to find bugs. */
export function checkModel<S extends object>(model: Model<S>): void {
  const at = `model ${model.name}`
  if (!Array.isArray(model.actions)) throw bad(`${at}: actions is ${described(model.actions)}; it must be an array`)
  for (const action of model.actions) checkAction(action)
  const twice = repeated(model.actions)
  if (twice !== undefined) throw bad(`${at}: two actions are called ${twice}; action names must be unique`)
  checkState(at, model)
  const spender = model.actions.find(({ spends }) => spends !== undefined)
  if (spender !== undefined && !("budgets" in model.initial && isPlainRecord(model.initial.budgets)))
    throw bad(`${at}: action ${spender.name} spends a budget, so the state needs budgets: { ${spender.spends}: 1 }`)
}

/** Fails with BAD_MODEL where a property cannot be checked, or where two have the same name. */
export function checkProperties(properties: readonly Property<never>[]): void {
  if (!Array.isArray(properties)) throw bad(`properties is ${described(properties)}; it must be an array`)
  for (const property of properties) {
    const at = `property ${property.name}`
    const judge = judgedBy.get(property.kind)
    if (judge === undefined) throw bad(`${at}: ${oneOf("kind", property.kind, judgedBy.keys())}`)
    checkDefinition(at, property, keysOfProperties, [judge])
  }
  const twice = repeated(properties)
  if (twice !== undefined) throw bad(`two properties are called ${twice}; property names must be unique`)
}

/** Actions that were checked: many models may share them. */
const checked = new WeakSet<object>()

function checkAction<S>(action: Action<S>): void {
  if (checked.has(action)) return
  const at = `action ${action.name}`
  checkDefinition(at, action, keysOfActions, ["guard", "effect"])
  if (!kindsOfActions.includes(action.kind)) throw bad(`${at}: ${oneOf("kind", action.kind, kindsOfActions)}`)
  const { choices, spends = "" }: { readonly choices: unknown; readonly spends?: unknown } = action
  if (typeof spends !== "string") throw bad(`${at}: spends is ${described(spends)}; it must name an entry of budgets`)
  if (!Array.isArray(choices) && typeof choices !== "function")
    throw bad(`${at}: choices is ${described(choices)}; write an array, or a function of the state that lists them`)
  checked.add(action)
}

/** Checks that a definition has a name, its required functions, and no misspelt key. */
function checkDefinition(at: string, definition: object, keys: readonly string[], functions: readonly string[]): void {
  const given = definition as Definition
  for (const key of Object.keys(given)) {
    const known = keys.includes(key) ? undefined : meant(key, keys)
    if (known !== undefined) throw bad(`${at}: unknown key ${key}; did you mean ${known}?`)
  }
  if (typeof given.name !== "string" || given.name === "")
    throw bad(`${at}: name is ${described(given.name)}; it must be a string`)
  for (const key of functions)
    if (typeof given[key] !== "function") throw bad(`${at}: ${key} is ${described(given[key])}; it must be a function`)
}

function checkState<S extends object>(at: string, model: Model<S>): void {
  const { initial, components = {} } = model
  if (!isPlainRecord(initial))
    throw bad(`${at}: initial is ${described(initial)}; a state must be a plain object, { … }`)
  if (!isPlainRecord(components))
    throw bad(`${at}: components is ${described(components)}; leave it out, or name keys of the state in an object`)
  const unknown = Object.keys(components).find((key) => !(key in initial))
  if (unknown !== undefined) throw bad(`${at}: components names ${unknown}, which the initial state does not have`)
  for (const [key, split] of Object.entries(componentsOf(model)))
    if (!splits.includes(split as (typeof splits)[number])) throw bad(`${at}: components: ${oneOf(key, split, splits)}`)
}

/** The error for a value of a state that is not plain data. `at` is its place in the state. */
export const notData = (model: string, value: unknown, at: string): QuorateError =>
  bad(`model ${model}: ${notPlain(value, at)}, but a state must be plain JSON data`)

/** The error for a state whose keys are not those of the initial state. */
export function wrongKeys(model: string, keys: readonly string[], state: object): QuorateError {
  const added = Object.keys(state).filter((key) => !keys.includes(key))
  const removed = keys.filter((key) => !(key in state))
  const changes = [...added.map((key) => `added ${key}`), ...removed.map((key) => `removed ${key}`)]
  return bad(`model ${model}: a step ${changes.join(", ")}, but every state must have the keys of the initial state`)
}

/** The error for a key that `components` splits although its value is not a record. */
export const notARecord = (model: string, key: string, split: unknown): QuorateError =>
  bad(`model ${model}: ${key} is split by "${split}", so it must be a record`)

function repeated(all: readonly { readonly name: string }[]): string | undefined {
  const seen = new Set<string>()
  for (const { name } of all) {
    if (seen.has(name)) return name
    seen.add(name)
  }
  return undefined
}

const oneOf = (key: string, value: unknown, valid: Iterable<unknown>): string =>
  `${key} is ${described(value)}; it must be one of ${[...valid].join(", ")}`

const bad = (message: string): QuorateError => new QuorateError("BAD_MODEL", message)
