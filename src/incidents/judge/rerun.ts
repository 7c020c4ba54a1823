// Runs an incident again with other settings or edited events, to find out whether a change would have helped.

import type { Property } from "../../engine/index.ts"
import type { Override } from "../../formats/spec/overrides.ts"
import { type ErrorCode, QuorateError } from "../../support/errors.ts"
import type { WrittenEvent } from "../read/description.ts"
import { type IncidentPlan, planIncident } from "../run/plan.ts"
import type { Timing } from "../run/timing.ts"
import { type IncidentRun, judgeIncident } from "./judge-incident.ts"

/** What differs from the incident as it was written. */
export interface Variant {
  readonly overrides?: readonly Override[]
  readonly editEvent?: (event: WrittenEvent) => WrittenEvent
  /** The properties to check. Default: none. */
  readonly properties?: readonly Property<object>[]
}

const refusals: readonly ErrorCode[] = ["BAD_SPEC", "BAD_TRACE", "USAGE"]

/**
 * The timings in which a remedy must work. The first is that of the run being explained. Any change can avoid one race
 * by chance, so a timing other than the settled one is followed by more timings that did the same harm.
 */
export type Timings = readonly [Timing, ...Timing[]]

/** The run of a variant. Undefined if the variant does not fit the cluster, or never settles. */
export function rerun(
  { description, options }: IncidentPlan,
  variant: Variant,
  timing: Timing,
): (IncidentRun & { readonly plan: IncidentPlan }) | undefined {
  const { overrides = [], properties = [], editEvent = (event) => event } = variant
  try {
    const plan = planIncident(
      { ...description, events: description.events.map(editEvent) },
      { ...options, overrides: [...options.overrides, ...overrides] },
    )
    const run = judgeIncident(plan, { properties, skipsImpossible: true, timing })
    return run.isCutShort ? undefined : { ...run, plan }
  } catch (error) {
    if (error instanceof QuorateError && refusals.includes(error.code)) return undefined
    throw error
  }
}

export const hasLoss = ({ ending }: IncidentRun): boolean =>
  ending.lost.length + ending.lostTopics.length > 0 || ending.lostEntries !== undefined
