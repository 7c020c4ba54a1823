// Notes on the settings and steps that the user has written but no event uses, so that a pass does not seem to cover them.

import type { Model } from "../../engine/index.ts"
import { formatCount, formatList } from "../../support/text.ts"
import { partAt } from "../../support/validate.ts"
import { hasTransactionEvents } from "../events/kafka-transactions-state.ts"
import { isTransactionTimeout } from "../events/kafka-transactions-timing.ts"
import { needsOf } from "../language/vocabulary.ts"
import type { IncidentDescription, WrittenEvent } from "../read/description.ts"
import type { WrittenConfig } from "../resolve/grain.ts"

/**
 * Settling takes the place of a trace's protocol steps. A read counts as a request, although the model takes it on its
 * own.
 */
export const isSettlingStep = ({ actions }: Model<object>, { step }: WrittenEvent): boolean =>
  step !== undefined &&
  step.action !== "Consume" &&
  (actions.some(({ name, kind }) => name === step.action && kind === "protocol") ||
    isTransactionTimeout(actions, step.action))

export function describeUnusedSteps({ events }: IncidentDescription, model: Model<object>): readonly string[] {
  const { length } = events.filter((event) => isSettlingStep(model, event))
  return length === 0
    ? []
    : [`Not used: ${formatCount(length, "protocol step")} of the file, because the cluster settles on its own.`]
}

/**
 * `budgets` are those that the events can spend. A trace lists every setting, so only a file of events gets these
 * notes.
 */
export function describeUnusedSettings(
  description: IncidentDescription,
  { config, isChosen }: WrittenConfig,
  budgets: readonly string[],
): readonly string[] {
  if (description.isFromTrace) return []
  const idle = Object.entries(partAt(config, ["budgets"]) ?? {})
    .filter(([name, amount]) => amount > 0 && isChosen(["budgets", name]) && !budgets.includes(name))
    .map(([name]) => `budgets.${name}`)
  return [
    ...(description.failsCheck
      ? ["A test's own check failed on these events. Only assertTraces can run that check."]
      : []),
    ...(idle.length === 0 ? [] : [`Not used: ${formatList(idle)}, because only the file's events happen.`]),
    ...describeIdleTransactions(description, config),
  ]
}

/** Without an event of transactions, an application processes its inputs before the first event. */
function describeIdleTransactions(
  { events, laterWords = [], vocabulary }: IncidentDescription,
  config: unknown,
): readonly string[] {
  const words = [...events.flatMap(({ word }) => word ?? []), ...laterWords]
  const isUsed =
    events.some(({ step }) => step !== undefined) ||
    words.some((word) => needsOf(vocabulary, word).settings?.(config)["transactions.interactive"])
  if (isUsed || partAt(config, ["transactions"]) === undefined) return []
  const unused = "No event uses transactions or committed offsets."
  const worksAlone = partAt(config, ["transactions", "application"]) !== "none" && !hasTransactionEvents(config)
  return [
    worksAlone
      ? `${unused} The application reads its inputs before the first event, unless an event such as process-input says when.`
      : `${unused} Their settings only shape the internal topics, whose state the result names.`,
  ]
}
