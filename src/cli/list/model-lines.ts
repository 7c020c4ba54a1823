import { stringify } from "yaml"
import type { ActionKind } from "../../engine/index.ts"
import { wrapText } from "../../support/text.ts"
import { type Io, paintFor } from "../io.ts"
import type { Field } from "./choices.ts"
import type { ListedAction, ListedBudget, ListedModel, ListedProperty } from "./model.ts"

/** A name with a few facts, and a text below it. */
export function entry(name: string, facts: readonly string[], text: string, io: Io): readonly string[] {
  const head = facts.length === 0 ? [`  ${name}`] : wrapText(facts.join(" · "), io.width, `  ${name}  `, "      ")
  return [...head, ...(text === "" ? [] : wrapText(text, io.width, "      "))]
}

/** Our kinds of properties, with the usual word for each. */
const kinds = {
  always: "always (invariant)",
  alwaysNext: "alwaysNext (safety, of each step)",
  afterHealing: "afterHealing (liveness)",
  whileFaultsStay: "whileFaultsStay (liveness)",
  noDeadlock: "noDeadlock (safety)",
} as const

const actionKinds: readonly (readonly [ActionKind, string])[] = [
  ["workload", "client and admin requests"],
  ["fault", "the environment breaks something"],
  ["healing", "the environment repairs something"],
  ["protocol", "the system performs them automatically"],
]

/** One model as text, in sections. */
export function modelLines({ name, about, properties, budgets, actions }: ListedModel, io: Io): readonly string[] {
  const { strong } = paintFor(io)
  const section = (title: string, says: string, entries: readonly (readonly string[])[]): readonly string[] =>
    entries.length === 0
      ? []
      : ["", ...wrapText(`${title} (${entries.length}): ${says}`, io.width).map(strong), ...entries.flat()]
  const chosen = (isWanted: (one: ListedProperty) => boolean): readonly (readonly string[])[] =>
    properties.filter(isWanted).map((one) => propertyLines(one, io))
  const isGoal = ({ kind }: ListedProperty): boolean => kind === "sometimes"
  const isConditional = ({ onRequest, condition }: ListedProperty): boolean => onRequest || condition !== null
  return [
    strong(`Model ${name}`),
    ...wrapText(about, io.width, "  "),
    ...section(
      "Properties",
      "checked by default",
      chosen((one) => !isGoal(one) && !isConditional(one)),
    ),
    ...section(
      "Properties with a condition",
      "checked if a scenario meets the condition or names them, and with --property NAME",
      chosen((one) => !isGoal(one) && isConditional(one)),
    ),
    ...section(
      "Goals",
      "reachability properties; --goal NAME shows the shortest trace to one",
      chosen((one) => isGoal(one) && !one.isNotice),
    ),
    ...section(
      "Allowed outcomes",
      "they violate no property, but check reports them",
      chosen((one) => one.isNotice),
    ),
    ...section(
      "Budgets",
      "how often something can happen in one run; change one with --set budgets.NAME=N",
      budgets.map((one) => budgetLines(one, io)),
    ),
    ...actionKinds.flatMap(([kind, says]) =>
      section(
        `Actions of kind ${kind}`,
        says,
        actions.filter((one) => one.kind === kind).map((one) => actionLines(one, io)),
      ),
    ),
    "",
    "A step of a trace names an action, and one value for each of its fields:",
    ...actions
      .filter(({ needs }) => needs.length === 0)
      .slice(0, 1)
      .map(({ name: action, example }) => `  - ${yamlOf({ action, choice: example })}`),
  ]
}

const needed = (needs: readonly string[]): readonly string[] =>
  needs.length === 0 ? [] : [`with ${needs.join(" and ")}`]

function propertyLines({ name, kind, says, faultsStay, needs, condition }: ListedProperty, io: Io): readonly string[] {
  const words = kind === "sometimes" ? [] : [kinds[faultsStay ? "whileFaultsStay" : kind]]
  return entry(name, [...words, ...needed(needs)], condition === null ? says : `${says}. It needs ${condition}`, io)
}

function budgetLines({ name, default: standard, says, spentBy }: ListedBudget, io: Io): readonly string[] {
  const spent = spentBy.length === 0 ? "no action of this model spends it" : `spent by ${spentBy.join(", ")}`
  return entry(name, [`${standard} by default`, spent], says, io)
}

function actionLines(
  { name, spends, fields, example, dependsOnState, needs }: ListedAction,
  io: Io,
): readonly string[] {
  const facts = [
    ...(spends === null ? [] : [`spends ${spends}`]),
    ...(dependsOnState ? ["its choices depend on the state"] : []),
    ...needed(needs),
  ]
  return entry(name, facts, fields.length === 0 ? yamlOf(example) : `{ ${fields.map(fieldText).join(", ")} }`, io)
}

const valuesShown = 8

function fieldText({ name, values, isOptional }: Field): string {
  const shown = [...values.slice(0, valuesShown).map(yamlOf), ...(values.length > valuesShown ? ["…"] : [])]
  return `${name}${isOptional ? "?" : ""}: ${shown.join("|")}`
}

/** A value as a trace needs it: the text "1" keeps its quotes. */
const yamlOf = (value: unknown): string =>
  stringify(value, { collectionStyle: "flow", compat: "yaml-1.1", lineWidth: 0 }).trim()
