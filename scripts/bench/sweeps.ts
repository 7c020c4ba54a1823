import { systems } from "../../properties/systems.ts"
import { compileForRuns } from "../../src/cli/process/compiler.ts"
import { findScenario } from "../../src/formats/spec/find-scenario.ts"
import { readScenario } from "../../src/formats/spec/scenario.ts"
import { newSearchContext } from "../../src/search/context.ts"
import { runBoundedSearch } from "../../src/search/exhaustive/bounded-search.ts"
import { createPlan } from "../../src/search/plan.ts"
import { createTasks } from "../../src/search/strategies.ts"

/** Makes only the exhaustive searches of a default `check kraft`, with the known bugs fixed. */
compileForRuns()
const plan = createPlan(readScenario(findScenario("kraft").path, systems), {})
const context = newSearchContext(plan)
const { build, schedule } = context
const fixed = plan.knownBugs.map(({ id }) => id)
let distinct = 0
let seconds = 0
for (let job = 0; job < schedule.length; job += 1)
  for (const bounded of createTasks(context, { ...schedule.slotAt(job), fixedBugs: fixed, entries: [] }).filter(
    (task) => "statesMax" in task,
  )) {
    const cluster = build(bounded.spec)
    const start = performance.now()
    const searched = cluster && runBoundedSearch(cluster, bounded, () => false).searched
    if (searched === undefined) throw new Error(`the search of job ${job} did not pass`)
    seconds += (performance.now() - start) / 1000
    distinct += searched.states
  }
console.log(JSON.stringify({ verdict: "passed", seconds, states: { distinct } }))
