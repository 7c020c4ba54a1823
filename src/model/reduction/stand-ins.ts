// Says which partitions and brokers of the model stand for which real ones, after some events.

import { groupBy } from "../../support/collections.ts"
import type { ClusterEvent } from "./cluster-event.ts"
import { PartitionKinds } from "./kinds.ts"
import type { Reduction } from "./reduce.ts"
import { listNamedPartitions } from "./select.ts"

export interface StandIns {
  /** By partition of the model: the real ones that are left out, and that end like it. */
  readonly partitions: ReadonlyMap<string, readonly string[]>
  readonly brokers: ReadonlyMap<number, readonly number[]>
  /** Whether the model has all that the events name, and a stand-in for everything else. */
  readonly isComplete: boolean
}

/**
 * Matches each part that the model leaves out with a kept one of the same kind. The events need not be those for which the
 * cluster was reduced. Among brokers it prefers one without a controller, and then the largest id.
 */
export function findStandIns({ real, partitions, brokers }: Reduction, events: readonly ClusterEvent[]): StandIns {
  const kinds = new PartitionKinds(real, events)
  const named = listNamedPartitions(real, events)
  let isComplete = events.every(({ needs }) => needs.every((id) => brokers.has(id) || !real.brokers.includes(id)))
  function match<Part, Key>(
    kept: readonly Part[],
    others: readonly Part[],
    kindOf: (part: Part) => string,
    keyOf: (part: Part) => Key,
  ) {
    // A later entry of a map replaces an earlier one, so reversing the list makes the first kept part of each kind its stand-in.
    const byKind = new Map(kept.toReversed().map((one) => [kindOf(one), keyOf(one)]))
    const matched = new Map<Key, readonly Key[]>()
    for (const [kind, same] of groupBy(others, kindOf)) {
      const key = byKind.get(kind)
      if (key === undefined) isComplete = false
      else matched.set(key, same.map(keyOf))
    }
    return matched
  }
  // The model is incomplete if it lacks or has moved a named partition, or if these events tell a moved partition from the real one.
  for (const one of real.partitions.values()) {
    const kept = partitions.get(one.name)
    if (kept !== one && (named.has(one.name) || (kept && kinds.ofPartition(kept) !== kinds.ofPartition(one))))
      isComplete = false
  }
  return {
    partitions: match(
      [...partitions.values()].filter(({ name }) => !named.has(name)),
      [...real.partitions.values()].filter(({ name }) => !partitions.has(name)),
      (one) => kinds.ofPartition(one),
      ({ name }) => name,
    ),
    brokers: match(
      // Other events can hit a combined node too, and the first broker of ZooKeeper mode.
      [...brokers].sort((a, b) => Number(real.voterOf.has(a)) - Number(real.voterOf.has(b)) || b - a),
      real.brokers.filter((id) => !brokers.has(id)),
      (id) => kinds.ofBroker(id),
      (id) => id,
    ),
    isComplete,
  }
}
