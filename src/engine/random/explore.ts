import { QuorateError } from "../../support/errors.ts"
import { countRoots } from "../initial-states.ts"
import type { Model } from "../model.ts"
import type { Property } from "../property.ts"
import type { RandomReport, RunTally, Violation } from "../report.ts"
import { buildRandomReport } from "./count/random-report.ts"
import { newRunCounter } from "./count/run-counter.ts"
import { computeShardRange, readTalliesInOrder } from "./count/tally.ts"
import { findFirstViolation, type RunSearch, reproduceViolation } from "./first-violation.ts"
import type { ExploreOptions } from "./options.ts"
import { RunArbitrary } from "./run-arbitrary.ts"
import { newRunSeeds } from "./run-seeds.ts"
import { newRunSetup } from "./run-setup.ts"
import { shareRuns } from "./threads/shared-runs.ts"

const defaults = {
  runs: 1_000,
  seed: 1,
  statesSeenMax: 1_000_000,
  shouldStop: () => false,
  onProgress: () => {},
} as const satisfies ExploreOptions

/** How many counterexamples are compared with the first one. */
const extraCounterexamplesMax = 6

/** The default of `extraRuns`. It is a multiple of the runs so far, because a rare violation takes long to find again. */
const extraRuns = { factor: 2, min: 500, max: 8_000 } as const

/**
 * Checks a model with random runs. The first violation is shrunk and compared with some others of the same property, and the
 * shortest one is reported. The same model, properties and options always give the same report, unless `shouldStop` ends it
 * early. Then the report has the shortest trace so far.
 * @example const { verdict, violation } = explore(model, [invariant], { runs: 500, seed: 7 })
 */
export function explore<S extends object>(
  model: Model<S>,
  properties: readonly Property<S>[],
  options: ExploreOptions = {},
): RandomReport {
  let isStopped = false
  const shouldStop = (): boolean => {
    isStopped ||= options.shouldStop?.() === true
    return isStopped
  }
  const resolved = { ...defaults, ...options, shouldStop }
  const { seed, runs, path, shard, tallies, crew } = resolved
  if ([path, shard, tallies].filter(Boolean).length > 1)
    throw new QuorateError("USAGE", "options path, shard and tallies: expected one of them at most")
  const setup = newRunSetup(model, properties, options)
  const counter = newRunCounter(model, properties, resolved)
  const range = shard === undefined ? { from: 0, to: runs } : computeShardRange(shard, runs)
  const shared = crew && shareRuns(crew, setup, counter, resolved)
  /** A search over the runs of this seed, which shrinks each violation up to the given stage. */
  const searchTo = (shrinkTo: "quick" | "thorough"): RunSearch<S> => ({
    runsFor: (observer) => new RunArbitrary({ ...setup, shrinkTo, shouldStop }, observer),
    seeds: newRunSeeds(seed),
    counter,
  })
  const quick = { ...searchTo("quick"), source: shared?.source }
  let tally: RunTally | undefined

  /** The shortest of some counterexamples to the same property. */
  function shortestLike(first: Violation): Violation {
    let best = first
    let from = firstNumber(first.path) + 1
    const wanted = extraRuns.factor * (from - range.from)
    const end = from + (options.extraRuns ?? Math.min(extraRuns.max, Math.max(extraRuns.min, wanted)))
    for (let count = 0; count < extraCounterexamplesMax && from < end && best.length > 1 && !isStopped; count += 1) {
      const other = findFirstViolation(quick, { from, to: end }, first.property)
      if (other === undefined) break
      from = firstNumber(other.path) + 1
      if (other.length < best.length) best = other
    }
    return best
  }

  /** Makes all runs that are counted. Returns the best violation, which is not shrunk thoroughly yet. */
  function makeRuns(): Violation | undefined {
    try {
      const first = findFirstViolation(
        tallies === undefined ? quick : { ...quick, source: readTalliesInOrder(tallies) },
        range,
      )
      const to = first === undefined ? range.to : firstNumber(first.path) + 1
      tally = shard && counter.tally({ from: range.from, to }, first?.property)
      return first && shortestLike(first)
    } finally {
      shared?.end()
    }
  }

  /**
   * Repeats the run of `path`, or else makes all runs. Only the best violation gets the expensive thorough shrinking,
   * for which its run is generated again from its number.
   */
  function searchAll(): Violation | undefined {
    const thorough = searchTo("thorough")
    if (path) return findFirstViolation(thorough, { from: firstNumber(path), to: firstNumber(path) + 1 })
    const best = makeRuns()
    if (best === undefined || isStopped) return best
    const shrunk = reproduceViolation(thorough, firstNumber(best.path), { property: best.property })
    return shrunk === undefined || shrunk.length > best.length ? best : shrunk
  }

  const found = searchAll()
  const violation = found && isStopped && found.shortest !== true ? { ...found, shrinkingStopped: true } : found
  const counts = counter.counts()
  // The root of a model with several initial states is no state of the system, so it is not counted.
  const distinct = counts.distinct - (counts.steps > 0 ? countRoots(model) : 0)
  return {
    ...buildRandomReport(properties, resolved, violation, { ...counts, distinct, isStopped }),
    ...(tally && { tally }),
  }
}

/** The number of a run among all runs of its seed. Its path begins with it. */
const firstNumber = (path = "0"): number => Number.parseInt(path, 10)
