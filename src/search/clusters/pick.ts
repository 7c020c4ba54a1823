// Chooses the cluster of a job: one alternative from each list under `vary`, and which messages are delivered at once.

import { type Chance, hashName, mixHash } from "../../engine/index.ts"
import { findByWeight } from "../../engine/random/generate/chance.ts"
import { tryOverrides, type Variations } from "../../formats/spec/variations.ts"
import type { SearchContext } from "../context.ts"
import type { Job } from "../job.ts"
import type { SearchPlan } from "../plan.ts"
import { type ClusterSpec, listClusterSettings, scenarioSpec, sizeList, sizeOf } from "./build.ts"

/** The multiples of these numbers fill the range from 0 to 1 evenly, and independently of each other. */
const strides = [(Math.sqrt(5) - 1) / 2, ...[2, 3, 7, 11, 13, 17, 19, 23, 29, 31].map(Math.sqrt)]

/**
 * The alternatives of the cluster with this number. Alternative n has the weight 1/√n. Independent draws would leave some of them
 * out of a short search, so the clusters are spread evenly, from a start that the seed decides.
 */
export const pickAlternatives = (variations: Variations, seed: number, number: number): readonly number[] =>
  variations.map((alternatives, list) => {
    // The signed 32-bit hash becomes a fraction from 0 to 1.
    const start = (mixHash(mixHash(seed, 2), list) >>> 0) / 2 ** 32
    const weights = alternatives.map((_, index) => 1 / Math.sqrt(index + 1))
    return findByWeight(weights, (start + number * (strides[list] ?? start)) % 1)
  })

/** After so many picks that do not fit together, a job takes the scenario's own cluster. */
const triesMax = 20

/** The next cluster of a job's strategy. If the job has an entry of the corpus, the cluster has that entry's size. */
export function pickCluster(context: SearchContext, job: Job, timing: "own" | "prompt", chance: Chance): ClusterSpec {
  const { plan, buildWithHistory } = context
  const { strategy, numberInStrategy, fixedBugs, entries } = job
  const size = entries[0] && sizeOf(entries[0].run.spec)
  const seed = mixHash(plan.seed, hashName(strategy))
  for (let tries = 0; tries < triesMax; tries += 1) {
    const picks = pickAlternatives(plan.variations, seed, tries === 0 ? numberInStrategy : chance.below(1_000_000))
    const sized = { picks: size === undefined ? picks : picks.with(sizeList, size), fixedBugs }
    const spec = timing === "prompt" ? withPromptTiming(plan, sized, chance) : sized
    if (buildWithHistory(spec) !== undefined) return spec
  }
  return scenarioSpec(fixedBugs)
}

/**
 * Makes some groups of messages arrive at once (`prompt`). Two times in three, those are the groups that every search
 * of the sweep delivers at once, and otherwise those of its first search. A cluster with a quorum keeps its timing,
 * because the order of the votes matters.
 */
export function withPromptTiming(plan: SearchPlan, spec: ClusterSpec, chance: Chance): ClusterSpec {
  const config = tryOverrides(plan.system, plan.config, listClusterSettings(plan, spec))
  const settings =
    config === undefined || plan.system.quorum?.(config) ? [] : (plan.system.sweep?.(config).settings ?? [])
  const timings = settings.map(({ prompt = [] }) => prompt as readonly string[])
  const [first = []] = timings
  const common = first.filter((group) => timings.every((one) => one.includes(group)))
  return first.length === 0 ? spec : { ...spec, settings: { prompt: chance.pick([first, common, common]) } }
}
