import type { Override } from "../../formats/spec/overrides.ts"
import { type ErrorCode, QuorateError } from "../../support/errors.ts"
import { type IncidentPlan, planIncident } from "../plan/plan.ts"
import type { WrittenEvent } from "../read/incident-file.ts"
import { type IncidentRun, runIncident } from "../run/run-incident.ts"

/** What differs from the incident as it was written. */
export interface Variant {
  readonly overrides?: readonly Override[]
  readonly editEvent?: (event: WrittenEvent) => WrittenEvent
}

const refusals: readonly ErrorCode[] = ["BAD_SPEC", "BAD_TRACE", "USAGE"]

/** The settled run of a variant, without any property. Undefined if the variant does not fit the cluster, or never settles. */
export function rerun({ file, options }: IncidentPlan, variant: Variant): IncidentRun | undefined {
  const { overrides = [], editEvent = (event) => event } = variant
  try {
    const plan = planIncident(
      { ...file, events: file.events.map(editEvent) },
      { ...options, overrides: [...options.overrides, ...overrides] },
    )
    const run = runIncident(plan, { properties: [], skipsImpossible: true })
    return run.isCutShort ? undefined : run
  } catch (error) {
    if (error instanceof QuorateError && refusals.includes(error.code)) return undefined
    throw error
  }
}

export const hasLoss = ({ ending }: IncidentRun): boolean => ending.lost.length + ending.lostTopics.length > 0
