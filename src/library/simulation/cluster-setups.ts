import type { RandomSource } from "../../engine/random/generate/picker.ts"
import { createArbitrary, type Drawn, type PortableArbitrary } from "../../engine/random/portable-arbitrary.ts"
import { withValue } from "../../formats/spec/profiled-config.ts"
import { QuorateError } from "../../support/errors.ts"
import { checkOptionNames } from "../../support/known-options.ts"
import { partAt } from "../../support/validate.ts"
import type { SimulatedModel } from "./events.ts"
import { noExtras, prepare, type SimulationSetup } from "./setup.ts"

type Range = readonly [min: number, max: number]

/** The least and the greatest value of each size that varies. */
export interface SizeRanges {
  readonly brokers?: Range
  /** The default of topics without their own. It is never more than the brokers. */
  readonly replicationFactor?: Range
  /** Likewise. It is never more than the replication factor. */
  readonly minInsyncReplicas?: Range
  /** KRaft's controllers, or ZooKeeper's servers. */
  readonly voters?: Range
}

type Sizes = Partial<Record<keyof SizeRanges, number>>

const defaultRanges = (model: SimulatedModel): SizeRanges =>
  model === "zookeeper" ? { voters: [3, 5] } : { brokers: [2, 4], replicationFactor: [2, 3], minInsyncReplicas: [1, 2] }

const pathsOf = (model: SimulatedModel): Record<keyof SizeRanges, readonly string[]> => ({
  brokers: ["kafka", "brokers"],
  replicationFactor: ["kafka", "default.replication.factor"],
  minInsyncReplicas: ["kafka", "min.insync.replicas"],
  voters: { kraft: ["kraft", "controllers"], cluster: ["zookeeper", "servers"], zookeeper: ["servers"] }[model],
})

/**
 * A fast-check arbitrary of setups of several sizes, which shrinks to the smallest. By default a cluster has 2 to 4 brokers, 2 or 3
 * replicas and min.insync.replicas 1 or 2, and an ensemble 3 to 5 servers. A size that `setup` has does not vary.
 * @example clusterSetups({ model: "kraft" }, { brokers: [2, 5], voters: [1, 3] })
 */
export function clusterSetups<Name extends SimulatedModel>(
  setup: SimulationSetup<Name>,
  ranges: SizeRanges = {},
): PortableArbitrary<SimulationSetup<Name>> {
  const given = checkOptionNames("clusterSetups", ranges, {
    brokers: true,
    replicationFactor: true,
    minInsyncReplicas: true,
    voters: true,
  })
  const paths = pathsOf(setup.model)
  const fixed = (size: string): unknown => partAt(setup.config, paths[size as keyof SizeRanges])
  for (const [size, range] of Object.entries(given)) checkRange(size, range, fixed(size))
  const varying = Object.entries({ ...defaultRanges(setup.model), ...given }).filter(
    ([size]) => fixed(size) === undefined,
  ) as [keyof SizeRanges, Range][]
  function withSizes(drawn: Sizes): Drawn<SimulationSetup<Name>, Sizes> {
    const sizes = fitSizes(drawn, (size) => Number(fixed(size) ?? Number.NaN))
    const config = varying.reduce<unknown>(
      (all, [size]) => withValue(all, paths[size], sizes[size]),
      setup.config ?? {},
    )
    return { value: { ...setup, config } as SimulationSetup<Name>, context: sizes }
  }
  const sizesFrom = (pick: (range: Range) => number): Sizes =>
    Object.fromEntries(varying.map(([size, range]) => [size, pick(range)]))
  // So a size past a limit is refused at once, and not in some later run.
  prepare(withSizes(sizesFrom(([, max]) => max)).value as SimulationSetup, noExtras)
  return createArbitrary(
    (random: RandomSource) => withSizes(sizesFrom(([min, max]) => random.nextInt(min, max))),
    function* ({ context: sizes }) {
      for (const [size, [min]] of varying)
        for (let less = min; less < (sizes[size] ?? min); less += 1) {
          const smaller = withSizes({ ...sizes, [size]: less })
          if (smaller.context[size] === less) yield smaller
        }
    },
  )
}

function checkRange(size: string, range: Range, fixed: unknown): void {
  const [min = 0, max = 0] = Array.isArray(range) ? range : []
  if (!(Number.isInteger(min) && Number.isInteger(max) && min >= 1 && min <= max))
    throw new QuorateError(
      "USAGE",
      `clusterSetups: ${size}: expected a range such as [2, 4], found ${JSON.stringify(range)}`,
    )
  if (fixed !== undefined)
    throw new QuorateError(
      "USAGE",
      `clusterSetups: ${size} has a range, and the value ${fixed} in config. Remove one of them`,
    )
}

/** Keeps min.insync.replicas ≤ replicas ≤ brokers. A size that is fixed pushes the others. */
function fitSizes(sizes: Sizes, fixed: (size: keyof SizeRanges) => number): Sizes {
  const bound = (pick: typeof Math.min, ...values: readonly (number | undefined)[]): number =>
    pick(...values.filter((one): one is number => one !== undefined && !Number.isNaN(one)))
  if (sizes.voters !== undefined && Object.keys(sizes).length === 1) return sizes
  const [ownBrokers, ownReplicas, ownLeast] = [fixed("brokers"), fixed("replicationFactor"), fixed("minInsyncReplicas")]
  const brokers = ownBrokers || bound(Math.max, sizes.brokers, ownReplicas, ownLeast)
  const replicationFactor = ownReplicas || bound(Math.min, brokers, bound(Math.max, sizes.replicationFactor, ownLeast))
  return {
    ...sizes,
    brokers,
    replicationFactor,
    minInsyncReplicas: bound(Math.min, sizes.minInsyncReplicas, replicationFactor),
  }
}
