import { type Action, type ActionKind, action, type Model, type Visible } from "../../../src/engine/model.ts"
import {
  afterHealing,
  always,
  alwaysNext,
  noDeadlockIn,
  type Property,
  sometimes,
} from "../../../src/engine/property.ts"
import { type Cells, type Choice, partAt } from "./cells.ts"
import { type Change, change } from "./changes.ts"
import { areTrue, type Condition } from "./conditions.ts"

/** A model as plain data, so that a thread can build the same one. */
export interface DescribedModel {
  readonly initial: Cells
  readonly actions: readonly DescribedAction[]
  readonly properties: readonly DescribedProperty[]
}

export interface DescribedAction {
  readonly kind: ActionKind
  /** A list, the entries of a record, or the numbers from 0 to that in a cell. */
  readonly choices: readonly Choice[] | { readonly all: "each" | "fields" } | { readonly upTo: "p" | "q" }
  readonly guard: readonly Condition[]
  readonly effect: readonly Change[]
}

/** A property. It is violated, or reached, where all of its conditions are true. */
export type DescribedProperty =
  | { readonly kind: "always" | "afterHealing" | "noDeadlock"; readonly state: readonly Condition[] }
  | {
      readonly kind: "alwaysNext" | "sometimes"
      readonly before: readonly Condition[]
      readonly after: readonly Condition[]
      /** The index of the action, or -1 for any. */
      readonly action: number
      /** The value of the choice, or -1 for any. */
      readonly value: number
    }

/** Replaces `$` where there is no choice. */
export const nobody: Choice = { at: "x", value: 0 }
const nameOf = (index: number): string => `Action${index}`

/** Builds the described model. */
export function modelOf({ initial, actions }: Pick<DescribedModel, "initial" | "actions">): Model<Cells> {
  return {
    name: "described",
    initial,
    components: { p: "one", q: "one", list: "one", each: "each", fields: "eachField" },
    actions: actions.map(actionOf),
  }
}

function actionOf({ kind, choices, guard, effect }: DescribedAction, index: number): Action<Cells> {
  return action<Cells, Choice>(nameOf(index), {
    kind,
    choices: "all" in choices || "upTo" in choices ? (state) => choicesIn(state, choices) : choices,
    guard: (state, choice) => areTrue(state, guard, choice),
    effect: (draft, choice) => {
      for (const one of effect) change(draft, one, choice)
    },
  })
}

/** Sorted, so that the order does not depend on when an entry was added. */
function choicesIn(
  state: Visible<Cells>,
  choices: { readonly all: "each" | "fields" } | { readonly upTo: "p" | "q" },
): readonly Choice[] {
  if ("all" in choices)
    return Object.keys(state[choices.all])
      .sort()
      .map((at) => ({ at, value: at.length }))
  const most = partAt(state, [choices.upTo])
  return Array.from({ length: typeof most === "number" ? most + 1 : 1 }, (_, value) => ({ at: "x", value }))
}

/** Builds the described properties. */
export const propertiesOf = ({ properties }: Pick<DescribedModel, "properties">): readonly Property<Cells>[] =>
  properties.map((property, index) => propertyOf(property, `property-${index}`))

function propertyOf(property: DescribedProperty, name: string): Property<Cells> {
  const says = "what is described is never so"
  switch (property.kind) {
    case "always":
      return always({ name, says, broken: (state) => brokenIf(areTrue(state, property.state, nobody)) })
    case "afterHealing":
      return afterHealing({ name, says, broken: (state) => brokenIf(areTrue(state, property.state, nobody)) })
    case "noDeadlock":
      return { ...noDeadlockIn<Cells>({ isEnd: (state) => areTrue(state, property.state, nobody) }), name }
    case "alwaysNext":
      return alwaysNext({ name, says, broken: (before, after, step) => brokenIf(isMet(property, before, after, step)) })
    case "sometimes":
      return sometimes({ name, says, reached: (before, after, step) => isMet(property, before, after, step) })
  }
}

const brokenIf = (isBroken: boolean) => (isBroken ? {} : null)

function isMet(
  {
    before: first,
    after: then,
    action: index,
    value,
  }: Extract<DescribedProperty, { kind: "alwaysNext" | "sometimes" }>,
  before: Cells,
  after: Cells,
  step: { readonly action: string; readonly choice: unknown },
): boolean {
  if (index >= 0 && step.action !== nameOf(index)) return false
  if (!areTrue(after, then, nobody) || !areTrue(before, first, nobody)) return false
  return value < 0 || (step.choice as Choice).value === value
}
