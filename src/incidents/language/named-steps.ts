// Finds the steps of the model that a race names.

import type { Model, Step } from "../../engine/index.ts"
import { listSteps } from "../../engine/walk.ts"
import { formatSuggestion, joinTruncated } from "../../support/nearest.ts"
import { toStepName } from "./race-text.ts"
import { type DrivenState, InvalidEvent, type StepPattern, type Timeouts, type WantedChoice } from "./vocabulary.ts"

/** Some steps that a race has named, and a test for them. */
export interface NamedSteps {
  readonly pattern: StepPattern
  includes(step: Step): boolean
}

/** Compares names without their hyphens, so that `readmetadata` works too. */
const isSameName = (action: string, name: string): boolean => action.toLowerCase() === name.replaceAll("-", "")

/** Fails if no step of this model fits the pattern. */
export function findNamedSteps<S extends DrivenState>(
  { actions, initial }: Model<S>,
  { groups }: Pick<Timeouts<S>, "groups">,
  pattern: StepPattern,
): NamedSteps {
  const { action: name, field, value } = pattern
  const timeouts = groups.flat()
  const ofProtocol = actions.filter((one) => one.kind === "protocol" || timeouts.includes(one.name))
  const named = ofProtocol.filter((one) => name === null || isSameName(one.name, name))
  if (named.length === 0) {
    const near = formatSuggestion(
      String(name),
      ofProtocol.map((one) => toStepName(one.name)),
    )
    throw new InvalidEvent(`expected a protocol step of this model and level of detail, found ${name}${near}`)
  }
  const names = new Set(named.map((one) => one.name))
  if (field === undefined) return { pattern, includes: ({ action }) => names.has(action) }
  const hasValue = ({ choice }: Step): boolean => String((choice as WantedChoice | null)?.[field]) === value
  // The choices of a few actions depend on the state, and so cannot be checked before it is reached.
  if (!named.some((one) => typeof one.choices === "function" || listSteps(one, initial).some(hasValue)))
    throw new InvalidEvent(
      describeWrongField(
        named.flatMap((one) => listSteps(one, initial)),
        pattern,
      ),
    )
  return { pattern, includes: (step) => names.has(step.action) && hasValue(step) }
}

function describeWrongField(steps: readonly Step[], { action, field = "", value }: StepPattern): string {
  const choices = steps.map(({ choice }) => Object(choice) as WantedChoice)
  const values = [...new Set(choices.flatMap((choice) => (Object.hasOwn(choice, field) ? String(choice[field]) : [])))]
  if (values.length > 0) return `expected ${field}= one of ${joinTruncated(values)}, found ${value}`
  const fields = [...new Set(choices.flatMap(Object.keys))]
  return `expected a field of ${action ?? "some step"} (${joinTruncated(fields) || "it has none"}), found ${field}`
}
