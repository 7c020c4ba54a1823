// Explains why a step of a trace cannot be replayed, which usually means that the trace was edited or the model has
// changed. It tells an unknown action, an unknown choice and a false guard apart, and lists what is possible instead.

import { isPlainRecord } from "../support/collections.ts"
import { findIntendedName, listNearest } from "../support/similar-names.ts"
import { toCanonicalJson } from "./data.ts"
import { type Action, isOutOfBudget, type Model, type Step } from "./model.ts"
import { recordReads, type StateRead } from "./reads.ts"
import { findStep, listEnabledSteps, listSteps } from "./walk.ts"

/** Why a step of a trace is not possible. */
export interface Refusal {
  /** The index of the step in the trace, from 0. */
  readonly index: number
  readonly step: Step
  readonly kind: "unknown-action" | "unknown-choice" | "not-enabled"
  /** A readable reason: the nearest valid names, the budget, the wrong field, or the last values that the guard read. */
  readonly why: string
  /** Set where the action's budget is used up. */
  readonly budget?: string
  /** Set where one field of the choice is unknown, is missing, or has a value that no choice has. */
  readonly field?: string
  /** What the guard read before it returned false, in order. For an action without any choice: what `choices` read. */
  readonly reads: readonly StateRead[]
  /** The choices of the same action that are possible instead. */
  readonly possible: readonly unknown[]
  /** `possible` as a sentence. */
  readonly instead: string
}

type Reason = Pick<Refusal, "kind" | "why"> & Partial<Pick<Refusal, "budget" | "field" | "reads">>

/** How much a sentence shows: reads, items of a list, and characters of a value. */
const shown = { reads: 3, items: 8, characters: 80 } as const

/** Explains why a model rejects a step in a state. */
export function explainRefusal<S extends object>(model: Model<S>, state: S, step: Step, index: number): Refusal {
  const definition = model.actions.find(({ name }) => name === step.action)
  const reason = definition === undefined ? unknownAction(model, step) : findReason(model, state, step, definition)
  const possible = definition === undefined ? [] : listEnabledSteps([definition], state).map(({ choice }) => choice)
  const instead =
    possible.length === 0
      ? `no ${step.action} is possible there`
      : `${step.action} is possible with ${formatValues(possible)}`
  return { index, step, reads: [], ...reason, possible, instead }
}

function unknownAction<S extends object>({ actions }: Model<S>, { action }: Step): Reason {
  const names = actions.map(({ name }) => name)
  return {
    kind: "unknown-action",
    why: `this configuration has no action ${action}; the nearest: ${listNearest(action, names).join(", ")}`,
  }
}

function findReason<S extends object>(model: Model<S>, state: S, step: Step, definition: Action<S>): Reason {
  const { name, spends: budget } = definition
  if (budget !== undefined && isOutOfBudget(definition, state))
    return { kind: "not-enabled", budget, why: `${name} needs budgets.${budget}, which is used up` }
  const known = findStep(model, state, step)
  if (known === undefined) return unknownChoice(definition, state, step.choice)
  const reads = recordReads(state, (view) => definition.guard(view, known.choice)).filter(
    ({ path }) => path !== `budgets.${budget}`,
  )
  const why = `the guard of ${name} rejects ${toCanonicalJson(step.choice)} in this state${formatReads(reads)}`
  return { kind: "not-enabled", reads, why }
}

function unknownChoice<S extends object>(definition: Action<S>, state: S, choice: unknown): Reason {
  const all = Array.from(listSteps(definition, state), (step) => step.choice)
  const notAmong = `${toCanonicalJson(choice)} is not among the choices of ${definition.name}`
  const kind = "unknown-choice"
  if (all.length === 0) {
    const reads = recordReads(state, (view) => [...listSteps(definition, view)])
    return { kind, reads, why: `${notAmong}; it has no choices in this state${formatReads(reads)}` }
  }
  const wrong = all.every(isPlainRecord) ? findWrongField(isPlainRecord(choice) ? choice : {}, all) : undefined
  if (wrong !== undefined) return { kind, field: wrong.field, why: `${notAmong}; ${wrong.message}` }
  return {
    kind,
    why: `${notAmong}; the nearest: ${listNearest(toCanonicalJson(choice) ?? "", all.map(toCanonicalJson)).join(", ")}`,
  }
}

type Fields = Readonly<Record<string, unknown>>

/** The first field that keeps a choice from being one of `all`. Undefined where only the combination of its values is wrong. */
function findWrongField(choice: Fields, all: readonly Fields[]): { field: string; message: string } | undefined {
  const fields = [...new Set(all.flatMap((one) => Object.keys(one)))]
  const unknown = Object.keys(choice).find((field) => !fields.includes(field))
  if (unknown !== undefined) {
    const near = findIntendedName(unknown, fields)
    const valid = fields.length === 0 ? "the action has no fields" : `the fields are ${fields.join(", ")}`
    return { field: unknown, message: `the field ${unknown} is unknown: ${near ? `did you mean ${near}?` : valid}` }
  }
  for (const field of fields) {
    const values = new Map(all.map((one) => [toCanonicalJson(one[field]), one[field]]))
    if (values.has(toCanonicalJson(choice[field]))) continue
    const valid = formatValues([...values.values()].filter((value) => value !== undefined))
    const found = choice[field] === undefined ? "missing" : formatValue(choice[field])
    return { field, message: `the field ${field} is ${found}, and its values here are ${valid}` }
  }
  return undefined
}

function formatReads(reads: readonly StateRead[]): string {
  const [last, ...before] = reads
    .slice(-shown.reads)
    .reverse()
    .map(({ path, value }) => `${path} is ${formatValue(value)}`)
  if (last === undefined) return ""
  return `; it last read that ${last}${before.length === 0 ? "" : ` (before that: ${before.join(", ")})`}`
}

function formatValue(value: unknown): string {
  const text = value === undefined ? "absent" : toCanonicalJson(value)
  return text.length > shown.characters ? `${text.slice(0, shown.characters)}…` : text
}

function formatValues(values: readonly unknown[]): string {
  const more = values.length - shown.items
  return `${values.slice(0, shown.items).map(formatValue).join(", ")}${more > 0 ? ` and ${more} more` : ""}`
}
