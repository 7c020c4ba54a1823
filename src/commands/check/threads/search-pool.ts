import type { Crew } from "../../../engine/exhaustive/options.ts"
import { programOf } from "../../../engine/stages.ts"
import type { Scenario } from "../../../formats/spec/scenario.ts"
import type { CheckHost } from "../host.ts"
import type { SearchJob } from "./jobs.ts"
import { referToSystem } from "./jobs.ts"

/** How long the first thread of a search works alone. */
interface SoloLimits {
  readonly joinsAt: number
  readonly secondsMax: number
}

const usual: SoloLimits = { joinsAt: 120_000, secondsMax: 3 }
/** Each thread learns the stages of effects again. So a second thread gains little at first, and slows down a shorter search. */
const secondsWithStages = 20

function chooseSoloLimits({ actions }: Scenario["model"], threads: number, verify: boolean): SoloLimits {
  if (verify || actions.every(({ effect }) => programOf(effect) === undefined)) return usual
  return {
    joinsAt: Number.POSITIVE_INFINITY,
    secondsMax: Math.max(usual.secondsMax, secondsWithStages / (threads - 1)),
  }
}

/** The other threads of a search. They build the same model from the same configuration. */
export function newSearchPool(
  { startSearch, now }: Pick<CheckHost, "startSearch" | "now">,
  { system, config, model, allowedLosses }: Scenario,
  threads: number,
  how: Pick<SearchJob, "symmetry" | "verify">,
): Crew | undefined {
  if (startSearch === undefined) return undefined
  const start: Crew["start"] = (memory, properties) =>
    startSearch({ ...referToSystem(system), config, properties, allowedLosses, memory, ...how }, threads)
  const { joinsAt, secondsMax } = chooseSoloLimits(model, threads, how.verify)
  const overdueAt = now() + secondsMax
  return { threads, start, joinsAt, isOverdue: () => now() >= overdueAt }
}
