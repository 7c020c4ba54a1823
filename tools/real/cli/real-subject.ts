import { propertiesByName } from "../../../src/formats/spec/system.ts"
import { judgeTrace } from "../../../src/formats/trace/judge.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import { nameLosses } from "../../../src/incidents/judge/losses/names.ts"
import { describeEarlyEnd } from "../../../src/incidents/report/ending-text.ts"
import type { Incident } from "../../../src/incidents/report/incident-trace.ts"

/**
 * Chooses what `--real` reproduces. For an incident that violates nothing, that is its first notice, such as an allowed
 * loss. `obstacle` says why there is nothing to reproduce.
 */
export function chooseRealSubject(trace: Trace & { readonly incident?: Incident }): {
  readonly trace: Trace
  readonly obstacle?: string
} {
  const { incident, data } = trace
  if (incident === undefined) return { trace }
  // `checksAll` is set if the incident names no property. If it names one, `judgeTrace` gives a `step` when that is
  // violated or reached. `isCutShort` is set if the run has ended early, for example at an impossible event.
  if (incident.checksAll ? incident.violations.length > 0 : "step" in judgeTrace(trace)) return { trace }
  if (incident.isCutShort) return { trace, obstacle: `In the model, ${describeEarlyEnd(incident)}.` }
  if (!incident.checksAll) return { trace }
  const [notice] = incident.notices
  const property = propertiesByName(trace.system, trace.config).find(({ name }) => name === notice?.name)
  if (property !== undefined) return { trace: { ...trace, property, data: { ...data, property: property.name } } }
  const losses = nameLosses(incident.ending)
  const obstacle =
    losses === undefined
      ? "In the model, these events violate no property and lose no record, so there is nothing to reproduce."
      : `In the model ${losses}, but real servers are compared only for a violation, or for a loss that a new leader shows.`
  return { trace, obstacle }
}
