// Finds the properties that the user's module has added to a check, and the known bugs that violate them.

import { retrace } from "../../engine/index.ts"
import type { Scenario } from "../../formats/spec/scenario.ts"
import { selectProperties } from "./chosen-properties.ts"
import type { CheckOptions } from "./options.ts"
import type { EngineResult } from "./outcome.ts"

/** The names of the user's properties that a check has selected. Goals are not among them. */
export function listOwnProperties(scenario: Scenario, { properties, goal }: CheckOptions): readonly string[] {
  const own = scenario.system.extension?.properties.filter(({ kind }) => kind !== "sometimes") ?? []
  if (own.length === 0 || goal !== undefined) return []
  const selected = selectProperties(scenario, properties)
  return own.map(({ name }) => name).filter((name) => selected.some((one) => one.name === name))
}

/**
 * By property of the user: a known bug that violates it. A bug's trace may end at another property, and violate the
 * user's on the way, so the trace of each hit is retraced for each of the user's properties.
 */
export function findOwnKnownViolations(
  { met = [], ownViolations, searched }: EngineResult,
  own: readonly string[],
): Readonly<Record<string, string>> {
  const inTraces = own.flatMap((property) => {
    const bug = met.find(({ model, properties, violation }) => retrace(model, properties, { ...violation, property }))
    return bug === undefined ? [] : [[property, bug.id]]
  })
  return { ...ownViolations, ...searched?.tally.ownViolations, ...Object.fromEntries(inTraces) }
}
