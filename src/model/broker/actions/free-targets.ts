// The choices of a reassignment to any replicas, in any order.

import { withMembershipTest } from "../../../engine/walk.ts"
import { QuorateError } from "../../../support/errors.ts"
import type { Kafka } from "../config.ts"
import type { BrokerId, PartitionName } from "../state.ts"

export interface FreeTarget {
  readonly partition: PartitionName
  readonly replicas: readonly BrokerId[]
}

type Sizes = Pick<Kafka, "brokers" | "partitions">

/** Seven brokers have 13,699 arrangements, and twelve have over a billion. */
const arrangedBrokersMax = 7

/**
 * Every partition with every list of replicas. They can be very many, so they are listed only on demand, and the engine gets a
 * test with which it can check one given choice without the list. `key` is the setting that the error names if there are too
 * many.
 */
export const freeTargets = (kafka: Sizes, key: string): (() => readonly FreeTarget[]) =>
  withMembershipTest(
    () => listFreeTargets(kafka, key),
    (choice) => isFreeTarget(kafka, choice),
  )

function listFreeTargets({ brokers, partitions }: Sizes, key: string): readonly FreeTarget[] {
  if (brokers.length > arrangedBrokersMax)
    throw new QuorateError(
      "USAGE",
      `${key}: expected at most ${arrangedBrokersMax} brokers in a search, found ${brokers.length}. Use budgets.reassignments`,
    )
  const arrangements = listArrangements(brokers)
  return partitions.flatMap((partition) => arrangements.map((replicas) => ({ partition, replicas })))
}

function isFreeTarget({ brokers, partitions }: Sizes, choice: unknown): boolean {
  const { partition = "", replicas, ...others } = Object(choice) as Partial<FreeTarget>
  if (!Array.isArray(replicas) || replicas.length === 0 || Object.keys(others).length > 0) return false
  const known = brokers.filter((broker) => replicas.includes(broker))
  return known.length === replicas.length && partitions.includes(partition)
}

/** Every list of one or more of some brokers. */
const listArrangements = (brokers: readonly BrokerId[]): readonly (readonly BrokerId[])[] =>
  brokers.flatMap((first) =>
    [[], ...listArrangements(brokers.filter((other) => other !== first))].map((rest) => [first, ...rest]),
  )
