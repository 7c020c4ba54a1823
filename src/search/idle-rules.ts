import { isDeepStrictEqual } from "node:util"
import { exhaustive, type Model, sampleRuns } from "../engine/index.ts"
import type { ChangedRule } from "../formats/spec/chosen.ts"
import { type ClusterSpec, newClusterBuilder } from "./clusters/build.ts"
import { countJobs, newJobs } from "./jobs.ts"
import type { SearchPlan } from "./plan.ts"

/**
 * The changed rules on which no step depends in the runs of a plan. Each run is made twice, the second time with the usual value of
 * a rule. With `searchesAll`, two exhaustive searches must agree too. A rule that matters mostly shows it in the first runs.
 * The contents of states are not compared, since a rule may add a field to a message that then decides nothing.
 */
export function findIdleChoices(
  plan: SearchPlan,
  rules: readonly ChangedRule[],
  searchesAll: boolean,
  shouldStop: () => boolean,
): readonly ChangedRule[] {
  const build = newClusterBuilder(plan)
  const tasksOf = newJobs({ ...plan, withoutTraces: "all" }, build)
  let idle = rules

  function compare(spec: ClusterSpec, observe: (model: Model<object>) => unknown): void {
    const seenWith = (undone: readonly ChangedRule[]): unknown => {
      const model = build({
        ...spec,
        settings: Object.fromEntries(undone.map(({ id, usual }) => [id, usual])),
      })?.model
      return model && observe(model)
    }
    const seen = seenWith([])
    idle = idle.filter((rule) => isDeepStrictEqual(seenWith([rule]), seen))
  }

  for (let number = 0; number < countJobs(plan) && idle.length > 0 && !shouldStop(); number += 1)
    for (const { spec, runs, ...how } of tasksOf(number, []).filter((task) => "runs" in task))
      compare(spec, (model) => {
        const { taken, states } = sampleRuns(model, [], { ...how, from: 0, to: runs, shouldStop }).tally
        return [taken, states?.length]
      })
  if (searchesAll && idle.length > 0)
    compare({ picks: [], fixedBugs: [] }, (model) => exhaustive(model, [], { shouldStop }).states)
  return shouldStop() ? [] : idle
}
