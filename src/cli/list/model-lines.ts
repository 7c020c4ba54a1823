import { stringify } from "yaml"
import type { ActionKind } from "../../engine/index.ts"
import { wrapText } from "../../support/text.ts"
import { createStyles, type Io } from "../io.ts"
import type { ChoiceField } from "./choices.ts"
import type { ListedAction, ListedBudget, ListedModel, ListedProperty } from "./model.ts"

/** A name with a few facts, and a text below it. */
export function formatEntry(name: string, facts: readonly string[], text: string, io: Io): readonly string[] {
  const head = facts.length === 0 ? [`  ${name}`] : wrapText(facts.join(" · "), io.width, `  ${name}  `, "      ")
  return [...head, ...(text === "" ? [] : wrapText(text, io.width, "      "))]
}

/** Our kinds of properties, with the usual word for each. */
const kinds = {
  always: "always (invariant)",
  alwaysNext: "alwaysNext (safety, of each step)",
  afterHealing: "afterHealing (liveness)",
  leadsTo: "leadsTo (liveness)",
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
export function formatModelLines(
  { name, about, properties, budgets, actions }: ListedModel,
  io: Io,
): readonly string[] {
  const { strong } = createStyles(io)
  const section = (title: string, says: string, entries: readonly (readonly string[])[]): readonly string[] =>
    entries.length === 0
      ? []
      : ["", ...wrapText(`${title} (${entries.length}): ${says}`, io.width).map(strong), ...entries.flat()]
  const chosen = (isWanted: (one: ListedProperty) => boolean): readonly (readonly string[])[] =>
    properties.filter(isWanted).map((one) => formatPropertyLines(one, io))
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
      "check reports them, and fails if a weak setting has cost an acknowledged record",
      chosen((one) => one.isNotice),
    ),
    ...section(
      "Budgets",
      "how often something can happen in one run; change one with --set budgets.NAME=N",
      budgets.map((one) => formatBudgetLines(one, io)),
    ),
    ...actionKinds.flatMap(([kind, says]) =>
      section(
        `Actions of kind ${kind}`,
        says,
        actions.filter((one) => one.kind === kind).map((one) => formatActionLines(one, io)),
      ),
    ),
    "",
    "A step of a trace names an action, and one value for each of its fields:",
    ...actions
      .filter(({ needs }) => needs.length === 0)
      .slice(0, 1)
      .map(({ name: action, example }) => `  - ${toYaml({ action, choice: example })}`),
  ]
}

const formatPreconditions = (needs: readonly string[]): readonly string[] =>
  needs.length === 0 ? [] : [`with ${needs.join(" and ")}`]

function formatPropertyLines(
  { name, kind, says, faultsStay, needs, condition }: ListedProperty,
  io: Io,
): readonly string[] {
  const words = kind === "sometimes" ? [] : [kinds[faultsStay ? "whileFaultsStay" : kind]]
  return formatEntry(
    name,
    [...words, ...formatPreconditions(needs)],
    condition === null ? says : `${says}. It needs ${condition}`,
    io,
  )
}

function formatBudgetLines({ name, default: standard, says, spentBy }: ListedBudget, io: Io): readonly string[] {
  const spent = spentBy.length === 0 ? "no action of this model spends it" : `spent by ${spentBy.join(", ")}`
  return formatEntry(name, [`${standard} by default`, spent], says, io)
}

function formatActionLines(
  { name, spends, fields, example, values = [example], dependsOnState, needs }: ListedAction,
  io: Io,
): readonly string[] {
  const facts = [
    ...(spends === null ? [] : [`spends ${spends}`]),
    ...(dependsOnState ? ["its choices depend on the state"] : []),
    ...formatPreconditions(needs),
  ]
  return formatEntry(
    name,
    facts,
    fields.length === 0 ? values.map(toYaml).join("|") : `{ ${fields.map(describeField).join(", ")} }`,
    io,
  )
}

const valuesShown = 8

function describeField({ name, values, isOptional }: ChoiceField): string {
  const shown = [...values.slice(0, valuesShown).map(toYaml), ...(values.length > valuesShown ? ["…"] : [])]
  return `${name}${isOptional ? "?" : ""}: ${shown.join("|")}`
}

/**
 * A value as a trace needs it, on one line. The text "1" keeps its quotes, and so does one that YAML 1.1 would read as
 * a boolean, such as "on".
 */
const toYaml = (value: unknown): string =>
  stringify(value, { collectionStyle: "flow", compat: "yaml-1.1", lineWidth: 0, aliasDuplicateObjects: false }).trim()
