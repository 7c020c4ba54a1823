// The passes of shrinking that move a finding to a simpler cluster: with smaller budgets, fewer fixes or fewer processes.

import { sampleRuns } from "../../engine/index.ts"
import type { ClusterBuilder, ClusterSpec, SearchFinding } from "../clusters/build.ts"
import { countSpentBudgets, listClusterSettings, requireCluster } from "../clusters/build.ts"
import { reproduceIn } from "../clusters/reproduce.ts"
import type { SearchContext } from "../context.ts"
import type { SearchPlan } from "../plan.ts"
import { dropSteps } from "./steps.ts"

/** How many smaller clusters are searched if the steps do not fit them, and the runs in each. */
const limits = { clusters: 6, runs: 24 } as const

/** The same finding with only the budgets that its steps spend. */
export function trimBudgets({ build }: SearchContext, finding: SearchFinding): SearchFinding {
  const { model } = requireCluster(build, finding.spec)
  const budgets = Object.fromEntries(countSpentBudgets(model, finding.violation.steps))
  return reproduceIn(build, finding, { budgets }) ?? finding
}

/** The same finding without the fixes that it does not need. */
export function dropFixes({ build }: SearchContext, finding: SearchFinding): SearchFinding {
  if (finding.spec.fixedBugs.length === 0) return finding
  const without = (best: SearchFinding, id: string): SearchFinding =>
    reproduceIn(build, best, { fixedBugs: best.spec.fixedBugs.filter((one) => one !== id) }) ?? best
  return reproduceIn(build, finding, { fixedBugs: [] }) ?? finding.spec.fixedBugs.reduce(without, finding)
}

/** Tries the other alternatives of each list, the smallest first. The steps may fit there, or a few runs may find other steps. */
export function shrinkCluster(context: SearchContext, found: SearchFinding): SearchFinding {
  const { plan, build, shouldStop } = context
  const { variations, seed } = plan
  let best = found
  let searchesLeft: number = limits.clusters

  function search(spec: ClusterSpec): SearchFinding | undefined {
    if (searchesLeft === 0) return undefined
    searchesLeft -= 1
    const { model, properties } = requireCluster(build, spec)
    const judged = properties.filter(({ name }) => name === found.violation.property)
    const { violation } = sampleRuns(model, judged, { seed, runs: limits.runs, shouldStop })
    return violation && dropSteps(context, { spec, violation })
  }

  for (const [list, alternatives] of variations.entries()) {
    const { spec } = best
    const picks = spec.picks.length > 0 ? spec.picks : variations.map(() => 0)
    const size = measureCluster(plan, build, spec)
    const smaller = alternatives
      .map((_, index) => ({ ...spec, picks: picks.with(list, index) }))
      .map((other) => ({ other, size: shouldStop() ? size : measureCluster(plan, build, other) }))
      .filter((one) => one.size < size)
      .toSorted((a, b) => a.size - b.size)
    for (const { other } of smaller) {
      const moved = reproduceIn(build, best, other) ?? search(other)
      if (moved === undefined) continue
      best = moved
      break
    }
  }
  return best
}

/**
 * The size of a cluster: how many different steps its protocol has. That grows with the processes, the partitions and
 * the grain. The fraction breaks a tie in favour of the cluster with fewer settings.
 */
function measureCluster(plan: SearchPlan, build: ClusterBuilder, spec: ClusterSpec): number {
  const actions = build(spec)?.model.actions.filter(({ kind }) => kind === "protocol")
  const steps = actions?.reduce((sum, { choices }) => sum + choices.length, 0) ?? Number.POSITIVE_INFINITY
  return steps + listClusterSettings(plan, spec).length / 1_000
}
