import { systems } from "../../properties/systems.ts"
import { compileForRuns } from "../../src/cli/process/compiler.ts"
import { findScenario } from "../../src/formats/spec/find-scenario.ts"
import { readScenario } from "../../src/formats/spec/scenario.ts"
import { newClusterBuilder } from "../../src/search/clusters/build.ts"
import { runBoundedSearch } from "../../src/search/exhaustive/bounded-search.ts"
import { countJobs, newJobs } from "../../src/search/jobs.ts"
import { createPlan } from "../../src/search/search.ts"

/** Makes only the exhaustive searches of a default `check kraft`, with the known bugs fixed. */
compileForRuns()
const plan = createPlan(readScenario(findScenario("kraft").path, systems), {})
const build = newClusterBuilder(plan)
const tasksOf = newJobs(plan, build)
const fixed = plan.knownDefects.map(({ id }) => id)
let distinct = 0
let seconds = 0
for (let job = 0; job < countJobs(plan); job += 1)
  for (const bounded of tasksOf(job, fixed).filter((task) => "statesMax" in task)) {
    const cluster = build(bounded.spec)
    const start = performance.now()
    const searched = cluster && runBoundedSearch(cluster, bounded, () => false).searched
    if (searched === undefined) throw new Error(`the search of job ${job} did not pass`)
    seconds += (performance.now() - start) / 1000
    distinct += searched.states
  }
console.log(JSON.stringify({ verdict: "passed", seconds, states: { distinct } }))
