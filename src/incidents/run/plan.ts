// Takes the description of an incident to the point where its first event can run: resolve, build, and settle.

import { type BuiltIncident, buildIncident } from "../build/build.ts"
import type { IncidentDescription } from "../read/description.ts"
import { atPlace } from "../read/position.ts"
import { type IncidentOptions, resolveIncident } from "../resolve/resolve.ts"
import { type AppliedEvent, applyEvent, startSimulation } from "./apply-event.ts"

/**
 * An incident that is ready to run: its events, and a settled model in which they can happen. A plan never changes, so
 * each timing and each replay of it starts from the same state.
 */
export interface IncidentPlan extends BuiltIncident {
  /** The steps that lead to the settled cluster before the first event. */
  readonly start: AppliedEvent
}

/** It throws if a setting or the argument of an event is invalid. */
export function planIncident(description: IncidentDescription, options: IncidentOptions): IncidentPlan {
  const built = buildIncident(resolveIncident(description, options))
  const start = startSimulation(built.setup)
  checkArguments(built, start)
  return { ...built, start }
}

/**
 * Tries each event at the start, so that a wrong argument is refused at once, also after an event that is impossible.
 */
function checkArguments({ description: { document }, events }: BuiltIncident, { after }: AppliedEvent): void {
  // A Map keeps the last value of a key. With the reversed list, that is the first event with each text.
  const distinct = new Map(events.toReversed().map((event) => [event.text, event]))
  // With this pace a request takes no protocol step, and within a list the cluster does not settle, so each try is
  // cheap.
  const atOnce = { seed: 0, within: 0 }
  for (const event of [...distinct.values()].toSorted((a, b) => a.number - b.number))
    if (event.word !== undefined)
      atPlace(document, event.path, () => applyEvent(after, { ...event, isInList: true, isJoined: true }, atOnce))
}
