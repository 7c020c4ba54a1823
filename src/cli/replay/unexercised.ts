// A replay without a violation says nothing about a property whose situation its steps never had.

import type { LoadedTrace } from "../../commands/replay/load.ts"
import type { Property } from "../../engine/index.ts"
import { SituationWatch } from "../../engine/index.ts"
import { type Doubt, doubtUnexercised, exerciseAdvice } from "../../search/doubts.ts"

export function findUnexercisedInTrace(
  { model, data, incident }: LoadedTrace,
  properties: readonly Property<object>[],
): readonly Doubt[] {
  const steps = [...data.steps, ...(data.healing ?? [])]
  const watch = new SituationWatch(properties).follow(model, steps, incident?.states)
  return doubtUnexercised(properties, watch.listUnexercised(), exerciseAdvice.events)
}

/**
 * The same for the property that a file names. A counterexample that Quorate has saved is exempt, because its fix may
 * rule out that situation. Such a file is recognized by the keys `found`, `module` or `baseline`.
 */
export function doubtNamedProperty(trace: LoadedTrace): readonly Doubt[] {
  const { found, baseline, module } = trace.data
  const isSaved = [found, module, trace.incident === undefined ? baseline : undefined].some((one) => one !== undefined)
  return isSaved ? [] : findUnexercisedInTrace(trace, [trace.property])
}
