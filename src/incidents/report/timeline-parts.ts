// What the timeline of an incident shows, for the command line and for the library.

import type { Violation } from "../../engine/index.ts"
import type { EventHeading, TraceParts } from "../../formats/trace/timeline.ts"
import type { TimelineStyle } from "../../formats/trace/timeline-table.ts"
import { describeRace, splitRace } from "../language/race-text.ts"
import type { RunEvent } from "../run/run-events.ts"
import type { IncidentTrace } from "./incident-trace.ts"
import type { TimelineFocus } from "./timeline-focus.ts"

type TimelineParts = TraceParts & Pick<TimelineStyle, "isBroken" | "unsettledAfter" | "stepOfLoss"> & TimelineFocus

/**
 * A violation of an incident. Its steps are the first `length` ones of the run. A stall also has the `healing` steps
 * after the faults have stopped, and may have a `loop` that repeats, or the number of steps after which healing was cut
 * off (`unsettledAfter`).
 */
export type IncidentViolation = Pick<Violation, "where" | "length"> &
  Pick<TimelineParts, "healing" | "loop" | "unsettledAfter">

const effectWords = { happened: "", needless: " (changes nothing)", failed: " (fails)", impossible: " (impossible)" }

export function formatHeading({ number, event, effect, race }: RunEvent): string {
  const heading = `Event ${number}: ${splitRace(event).plain}${effectWords[effect]}`
  return race === undefined ? heading : `${heading}; ${describeRace(race)}`
}

export function selectParts(trace: IncidentTrace, violation: IncidentViolation | undefined): TimelineParts {
  const { data, property, incident } = trace
  const { length = data.steps.length, where = data.where ?? {}, healing, loop, unsettledAfter } = violation ?? {}
  const events = incident.events.map(
    (event): EventHeading => ({
      after: event.stepsBefore,
      text: formatHeading(event),
      standsForStep: event.standsForStep,
    }),
  )
  const [steps, later] = [data.steps.slice(0, length), data.steps.slice(length)]
  const isBroken = violation !== undefined
  return {
    ...incident.focusTimeline(trace, where, isBroken),
    property: property.name,
    steps,
    later,
    healing,
    loop,
    unsettledAfter,
    events,
    isBroken,
    stepOfLoss: incident.lossSteps?.[0]?.step,
  }
}

/** One line for an event, in a run with too many steps to show. */
export const formatDigest = (event: RunEvent): string =>
  `${formatHeading(event)}${event.digest === "" ? "" : ` → ${event.digest}`}`
