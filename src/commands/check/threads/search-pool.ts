import type { Crew } from "../../../engine/exhaustive/options.ts"
import { programOf } from "../../../engine/stages.ts"
import type { Scenario } from "../../../formats/spec/scenario.ts"
import type { CheckHost } from "../host.ts"
import { referToSystem, type SearchJob } from "./jobs.ts"

/** The first thread works alone for this long at most. */
const soloSecondsMax = 3
/** The work in one level, counted in states, from which the others join earlier. */
const largeLevel = 120_000

/** The other threads of a search. They build the same model from the same configuration. */
export function newSearchPool(
  { startSearch, now }: Pick<CheckHost, "startSearch" | "now">,
  { system, config, model, allowedLosses }: Scenario,
  threads: number,
  how: Pick<SearchJob, "symmetry" | "verify" | "conditional">,
): Crew | undefined {
  if (startSearch === undefined) return undefined
  const start: Crew["start"] = (memory, properties) =>
    startSearch({ ...referToSystem(system), config, properties, allowedLosses, memory, ...how }, threads)
  // An effect can consist of memoized stages, and each thread has to fill that cache again. So for such a model the
  // others do not join at a large level, but only once the search is overdue.
  const hasStages = model.actions.some(({ effect }) => programOf(effect) !== undefined)
  const joinsAt = hasStages && !how.verify ? Number.POSITIVE_INFINITY : largeLevel
  const overdueAt = now() + soloSecondsMax
  return { threads, start, joinsAt, isOverdue: () => now() >= overdueAt }
}
