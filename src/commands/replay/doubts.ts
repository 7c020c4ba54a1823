// The reasons why a replay without a violation shows too little to pass.

import { type Property, SituationWatch, type Step } from "../../engine/index.ts"
import type { Incident } from "../../incidents/report/incident-trace.ts"
import { listIncidentValues } from "../../incidents/report/written-values.ts"
import { type Doubt, doubtUnexercised, exerciseAdvice, findIdleSettings } from "../../search/doubts.ts"
import { doubtWrittenValues } from "../../search/written-values.ts"
import { addedRules } from "./harmless.ts"
import type { LoadedTrace } from "./load.ts"

/** A replay says nothing about a property whose situation its steps never had. */
export function doubtUnexercisedIn(
  { model, incident }: LoadedTrace,
  steps: readonly Step[],
  properties: readonly Property<object>[],
): readonly Doubt[] {
  const watch = new SituationWatch(properties).follow(model, steps, incident?.states)
  return doubtUnexercised(properties, watch.listUnexercised(), exerciseAdvice.events)
}

/**
 * Whether Quorate has saved the file as a counterexample, which shows in the keys that it writes. Such a file need not
 * exercise its property, because a fix may rule out that situation.
 */
export const isCounterexample = ({ data: { found, baseline, module }, incident }: LoadedTrace): boolean =>
  [found, module, incident === undefined ? baseline : undefined].some((one) => one !== undefined)

/** The changed rules and written values that the events have not used, and the user's properties that they have not exercised. */
export function doubtIncident(trace: LoadedTrace, incident: Incident): readonly Doubt[] {
  const { system, config, data } = trace
  const checked = system.extension?.properties.filter(({ name }) => incident.checked.includes(name)) ?? []
  return [
    ...addedRules(trace).flatMap((name): Doubt | [] =>
      system.extension?.usage[name]?.differences ? [] : { kind: "idleRule", name },
    ),
    ...findIdleSettings(system, config),
    ...doubtWrittenValues(system, incident.plan.ample.config, listIncidentValues(incident.plan)),
    ...(isCounterexample(trace) ? [] : doubtUnexercisedIn(trace, data.steps, checked)),
  ]
}
