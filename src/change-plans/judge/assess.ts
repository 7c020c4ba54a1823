// Checks a plan for every partition, and then spends the rest of the budget on races.

import { newChance, newSeededRandom } from "../../engine/random/generate/chance.ts"
import { cached } from "../../support/collections.ts"
import { drawRace } from "../runs/races.ts"
import type { SliceRuns } from "../runs/slice-runs.ts"
import { listOrders, listPlacementGroups, type Placement, type PlacementGroup } from "../slices/placements.ts"
import type { ChangePlan } from "../steps/expand.ts"
import { type Harm, Harms } from "./harm.ts"
import { type JudgedPartition, PartitionJudge } from "./partition-judge.ts"
import type { SliceCache } from "./slice-cache.ts"

export interface AssessOptions {
  readonly cache: SliceCache
  readonly seed: number
  /** The runs with a failure between messages. */
  readonly races: number
  readonly shouldStop: () => boolean
  /** Whether a harm fails the check. One that the file accepts does not. */
  readonly fails: (harm: Harm) => boolean
  /** With `true`, it tries no failure if the plan fails without one. */
  readonly isHasty?: boolean
}

export interface Assessment extends Pick<PartitionJudge, "failures" | "refused" | "costs"> {
  readonly plan: ChangePlan
  /** The harms under rules 1 and 2, the earliest first. */
  readonly harms: readonly Harm[]
  /** The harms that occur with only some of the assignments that Kafka can choose. */
  readonly possible: readonly Harm[]
  readonly notRequired: readonly Harm[]
  readonly withoutPlan: readonly Harm[]
  /** The topics with too many possible assignments to try. */
  readonly untried: readonly string[]
  /** The number of slices with runs of their own. */
  readonly kinds: number
  readonly runs: number
  readonly races: number
  /** Whether every failure between half steps was tried. */
  readonly isComplete: boolean
}

export function assessPlan(plan: ChangePlan, options: AssessOptions): Assessment {
  const groups = listPlacementGroups(plan)
  if (options.isHasty) {
    // Without `open`, only the listed placements are checked, and no other assignment.
    const real = groups.map(({ placements }) => ({ placements }))
    const planned = assessGroups(plan, real, { ...options, races: 0 }, false)
    if (planned.harms.some(options.fails) || planned.refused) return planned
  }
  return assessGroups(plan, groups, options, true)
}

interface Findings {
  readonly harms: Harms
  readonly possible: Harms
}

function assessGroups(
  plan: ChangePlan,
  groups: readonly PlacementGroup[],
  options: AssessOptions,
  hasFailures: boolean,
): Assessment {
  const { cache, fails, shouldStop } = options
  const judge = new PartitionJudge(plan, cache)
  const { harms, possible }: Findings = { harms: new Harms(), possible: new Harms() }
  const judgeOne = (partition: JudgedPartition): readonly Harm[] => [
    ...judge.judgePlanned(partition),
    ...(hasFailures ? judge.judgeFailures(partition) : []),
  ]
  for (const { placements, open } of groups) {
    const found = open === undefined ? harms : new Harms()
    for (const placement of placements)
      if (!shouldStop()) for (const harm of judgeOne(judge.prepare(placement))) found.add(harm)
    if (open === undefined) continue
    const shares = tryAssignments(placements[0] as Placement, open.sets ?? [], judge, judgeOne, found, options)
    const isCertain = failsAnyway(open, shares, plan.cluster.brokers)
    for (const harm of found.list())
      (isCertain || !fails(harm) || harm.requirement === "quorum" ? harms : possible).add(harm)
  }
  const isComplete = !shouldStop()
  const isSafe = !harms.list().some(fails) && judge.refused === undefined
  const races = isComplete && isSafe ? runRaces(groups, judge, { harms, possible }, options) : 0
  const { failures, refused, costs, tried } = judge
  return {
    plan,
    failures,
    harms: harms.list(),
    possible: possible.list(),
    notRequired: judge.notRequired.list(),
    withoutPlan: judge.withoutPlan.list(),
    refused,
    untried: groups.flatMap(({ open }) => (open !== undefined && open.sets === undefined ? open.topics : [])),
    costs,
    kinds: tried.size,
    runs: [...tried.values()].reduce((sum, { size }) => sum + size + 1, 0),
    races,
    isComplete,
  }
}

/** For each set of brokers: the share of its orders with which the plan fails. */
function tryAssignments(
  like: Placement,
  sets: readonly (readonly number[])[],
  judge: PartitionJudge,
  judgeOne: (partition: JudgedPartition) => readonly Harm[],
  found: Harms,
  { fails, shouldStop }: AssessOptions,
): readonly number[] {
  // Assignments with the same runs, moments and failures have the same result, so only the first of them is judged.
  const known = new Map<SliceRuns, Map<string, boolean>>()
  function isUnsafe(partition: JudgedPartition): boolean {
    const { runs, spans, failures, renumber } = partition
    const trials = JSON.stringify([
      spans.map(({ moment, waits }) => `${moment}${waits}`),
      failures.map(({ fault, outage }) => [fault, renumber(outage).map(({ repair }) => repair)]),
    ])
    return cached(
      cached(known, runs, () => new Map<string, boolean>()),
      trials,
      () => {
        const harms = judgeOne(partition)
        for (const harm of harms) found.add(harm)
        return harms.some(fails)
      },
    )
  }
  const prepare = (replicas: readonly number[]): JudgedPartition => judge.prepare({ ...like, replicas, count: 0 })
  return sets.map((set) => {
    if (shouldStop()) return 0
    const first = prepare(set)
    const all = first.dependsOnOrder ? [first, ...listOrders(set).slice(1).map(prepare)] : [first]
    return all.filter(isUnsafe).length / all.length
  })
}

/** Whether the plan fails for some of these partitions, wherever Kafka has placed them. */
function failsAnyway(
  { sets = [], partitions, coversBrokers }: NonNullable<PlacementGroup["open"]>,
  shares: readonly number[],
  brokers: readonly number[],
): boolean {
  const share = shares.reduce((sum, one) => sum + one, 0) / shares.length
  // The brokers of the sets that are safe in some order. If every broker has one of the partitions (`coversBrokers`), a broker
  // outside these makes the plan fail.
  const spared = new Set(sets.flatMap((set, at) => (shares[at] === 1 ? [] : set)))
  // With many partitions, fewer than one in a thousand clusters would be spared.
  return (1 - share) ** partitions < 0.001 || (coversBrokers && shares.length > 0 && spared.size < brokers.length)
}

/** So many races share a partition, because each needs a model with its own brokers. */
const racesOfOnePartition = 30

/**
 * The races end after so many draws in a row that gave no run, because a plan may have no message, or no running server, for a
 * race.
 */
const missesMax = 100

/** Returns the number of runs. It ends at the first harm that fails the check. */
function runRaces(
  groups: readonly PlacementGroup[],
  judge: PartitionJudge,
  found: Findings,
  options: AssessOptions,
): number {
  const { seed, races, shouldStop, fails } = options
  const chance = newChance(newSeededRandom(seed))
  const all = groups.flatMap(({ placements, open }) => {
    const isCertain = open === undefined || open.sets?.length === 1 || open.coversBrokers
    return placements.map((placement) => ({ placement, isCertain }))
  })
  let [count, misses] = [0, 0]
  let drawn: { readonly partition: JudgedPartition; readonly isCertain: boolean } | undefined
  while (count < races && misses < missesMax && all.length * judge.failures.length > 0 && !shouldStop()) {
    if (drawn === undefined) {
      const { placement, isCertain } = chance.pick(all)
      // With `true`, the partition keeps the real ids of its brokers.
      drawn = { partition: judge.prepare(placement, true), isCertain }
    }
    const { partition, isCertain } = drawn
    const failure = partition.failures.length > 0 ? chance.pick(partition.failures) : undefined
    const trial = failure && drawRace(partition.runs, failure.outage, chance)
    const harms = failure && trial && judge.judgeRace(partition, failure, trial)
    misses = harms === undefined ? misses + 1 : 0
    count += Number(harms !== undefined)
    for (const harm of harms ?? []) (isCertain || !fails(harm) ? found.harms : found.possible).add(harm)
    if (harms?.some(fails)) break
    if (failure === undefined || (harms !== undefined && count % racesOfOnePartition === 0)) drawn = undefined
  }
  return count
}
