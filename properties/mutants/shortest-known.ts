import { exhaustive } from "../../src/engine/index.ts"
import type { PropertyMutant } from "./mutant.ts"
import { createMutantCheck } from "./mutant-check.ts"

/** The length of the shortest trace that violates a property, and how it was found. */
interface ShortestKnown {
  readonly steps: number
  readonly by: "exhaustive search" | "best of all seeds"
}

/** The largest number of states that a search visits. */
const statesMax = 1_500_000

/** Lengths for models that are too large to search. */
const recorded: readonly (ShortestKnown & Pick<PropertyMutant, "property" | "wrong">)[] = [
  // With three servers a search of 276,719 states finds nothing shorter. With five servers 1,500,000 states contain no
  // violation within 10 steps.
  {
    property: "clients-never-go-back",
    wrong: "a server accepts clients that have seen a later state than its own",
    steps: 14,
    by: "best of all seeds",
  },
  // A search checks every fair run after healing, and finds one after 3 steps that does not converge. Random runs check
  // only one of them.
  {
    property: "trees-converge",
    wrong: "a follower that is ahead of its leader keeps transactions that the leader lacks",
    steps: 4,
    by: "best of all seeds",
  },
  // This needs three leaders with a transaction each. 1,500,000 states contain no violation.
  {
    property: "GlobalPrimaryOrder",
    wrong: "a follower keeps and delivers transactions that its new leader lacks",
    steps: 27,
    by: "best of all seeds",
  },
]

/**
 * The length of the shortest trace of a mutant. It is found by a search, or taken from the list above if the model
 * is too large.
 */
export function findShortestLength(mutant: PropertyMutant): ShortestKnown {
  const known = recorded.find(({ property, wrong }) => property === mutant.property && wrong === mutant.wrong)
  if (known !== undefined) return known
  const { model, property } = createMutantCheck(mutant, "wrong")
  const { violation } = exhaustive(model, [property], { maxStates: statesMax })
  if (violation === undefined) throw new Error(`${statesMax} states do not violate ${mutant.property}`)
  return { steps: violation.length, by: "exhaustive search" }
}
