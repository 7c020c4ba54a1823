import { type Refusal, replay } from "../../engine/index.ts"
import { formatTraceStep } from "../../formats/trace/steps.ts"
import type { LoadedTrace } from "./load.ts"

export function describeRefusal(refusal: Refusal, trace: LoadedTrace): string {
  const { index, step, why } = refusal
  return `step ${index + 1}, ${formatTraceStep(step)}, is not possible: ${explainRefusedEvent(trace, refusal) ?? why}`
}

/** Why a fault or a request of a trace is not possible, in Kafka's terms. */
function explainRefusedEvent(
  { incidents, model, data }: LoadedTrace,
  { kind, budget, index, step }: Refusal,
): string | undefined {
  if (incidents === undefined || kind !== "not-enabled" || budget !== undefined) return undefined
  if (model.actions.find(({ name }) => name === step.action)?.kind === "protocol") return undefined
  return incidents.explainImpossible(replay(model, data.steps.slice(0, index)).states.at(-1) as object, step)
}
