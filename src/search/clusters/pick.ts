import { mixHash } from "../../engine/index.ts"
import type { SearchPlan } from "../plan.ts"
import { type BuiltCluster, type ClusterBuilder, findSpendableBudgets } from "./build.ts"

/** The multiples of these numbers fill the range from 0 to 1 evenly, and independently of each other. */
const strides = [(Math.sqrt(5) - 1) / 2, ...[2, 3, 7, 11, 13, 17, 19, 23, 29, 31].map(Math.sqrt)]

/**
 * The alternatives of the cluster with this number. Alternative n has the weight 1/√n. Independent draws would leave some of them
 * out of a short search, so the clusters are spread evenly, from a start that the seed decides.
 */
export const pickAlternatives = (
  { variations, seed }: Pick<SearchPlan, "variations" | "seed">,
  number: number,
): readonly number[] =>
  variations.map((alternatives, list) => {
    const start = (mixHash(mixHash(seed, 2), list) >>> 0) / 2 ** 32
    const weights = alternatives.map((_, index) => 1 / Math.sqrt(index + 1))
    let left = ((start + number * (strides[list] ?? start)) % 1) * weights.reduce((sum, weight) => sum + weight, 0)
    for (const [index, weight] of weights.entries()) {
      left -= weight
      if (left < 0) return index
    }
    return 0
  })

/**
 * Returns the budgets that a cluster can spend and the most frequent cluster cannot. They are what it is drawn for: a cluster with
 * five controllers should see elections, and leave reassignments to the others.
 */
export function newSpecialBudgets(
  { variations }: SearchPlan,
  build: ClusterBuilder,
): (cluster: BuiltCluster) => readonly string[] {
  let usual: Readonly<Record<string, number>> | undefined
  return (cluster) => {
    if (usual === undefined) {
      const first = build({ picks: variations.map(() => 0), fixedBugs: [] }, true)
      usual = first ? findSpendableBudgets(first) : {}
    }
    return Object.keys(findSpendableBudgets(cluster)).filter((name) => usual?.[name] === undefined)
  }
}
