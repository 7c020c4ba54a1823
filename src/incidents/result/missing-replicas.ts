// How many replicas the worst partition of a topic lacks while some brokers are away, if Kafka has placed that topic at
// random.
//
// Invariant: in each placement that Kafka can choose with all brokers running, that number is from `certain` to
// `possible`.

import { assignOverRacks, groupByRack } from "../../model/broker/decisions/rack-assignment.ts"
import { assignReplicas, type BrokerId } from "../../model/broker/index.ts"
import { listSubsets } from "../../model/member-lists.ts"
import type { Racks } from "../../model/network/racks.ts"

interface TopicLayout {
  readonly brokers: readonly BrokerId[]
  readonly racks: Racks | undefined
  readonly partitions: number
  readonly replicationFactor: number
}

interface MissingReplicas {
  readonly certain: number
  readonly possible: number
}

const countIn = (brokers: readonly BrokerId[], some: readonly BrokerId[]): number =>
  brokers.filter((broker) => some.includes(broker)).length

/** With ZooKeeper, only the first broker and the first shift are random, so each placement is tried. */
export function countMissingWithZooKeeper(layout: TopicLayout, away: readonly BrokerId[]): MissingReplicas {
  const { brokers, racks, partitions, replicationFactor } = layout
  const { length } = brokers
  // The replicas of a partition depend only on its first broker and its shift, which repeats after a round over the
  // others.
  const shifts = Math.max(1, length - 1)
  const all = [brokers, length * shifts, replicationFactor, { startIndex: 0, shift: 0, firstPartition: 0 }] as const
  const missing = (racks ? assignOverRacks(racks, ...all) : assignReplicas(...all)).map((one) => countIn(one, away))
  const indexes = missing.map((_, index) => index)
  const worst = indexes.map((start) => {
    const ofPartitions = indexes.slice(0, partitions).map((partition) => {
      const shift = (Math.floor(start / length) + Math.floor(partition / length)) % shifts
      return missing[shift * length + ((start + partition) % length)] ?? 0
    })
    return Math.max(...ofPartitions)
  })
  return { certain: Math.min(...worst), possible: Math.max(...worst) }
}

/**
 * KRaft shuffles the brokers after each round, so only this is known (StripedReplicaPlacer): the racks take turns for
 * the first replicas, and for the replicas of one partition, and within the first round the brokers of a rack take
 * turns too.
 */
export function countMissingWithKraft(layout: TopicLayout, away: readonly BrokerId[]): MissingReplicas {
  const { brokers, racks, partitions, replicationFactor } = layout
  const groups = racks ? groupByRack(racks, brokers) : [brokers]
  /** Whether no rack has more than `lead` replicas beyond those of this one, unless this one has run out of brokers. */
  const keepsUp = (replicas: readonly BrokerId[], group: readonly BrokerId[], lead: number): boolean => {
    const own = countIn(group, replicas)
    return own === group.length || groups.every((other) => countIn(other, replicas) <= own + lead)
  }
  // Every set of replicas that a partition can get: one that is spread evenly over the racks.
  const lists = listSubsets(brokers).filter(
    (replicas) => replicas.length === replicationFactor && groups.every((group) => keepsUp(replicas, group, 1)),
  )
  const leastWhere = (fits: (replicas: readonly BrokerId[]) => boolean): number =>
    Math.min(...lists.filter(fits).map((replicas) => countIn(replicas, away)))
  /**
   * `counts` has, for each rack or broker, the fewest replicas that a partition lacks on its turn. Each partition takes
   * another turn, so even with the best turns first, some partition lacks this many.
   */
  const afterTurns = (counts: readonly number[]): number =>
    counts.toSorted((a, b) => a - b)[Math.min(partitions, counts.length) - 1] ?? 0
  const byRack = groups.map((group) => leastWhere((replicas) => keepsUp(replicas, group, 0)))
  const byBroker = brokers.map((broker) => leastWhere((replicas) => replicas.includes(broker)))
  // If the first round gives each broker a replica, the worst broker's count is certain.
  const round = Math.min(partitions, brokers.length)
  const turns = replicationFactor >= groups.length ? round : Math.floor(round / groups.length) * replicationFactor
  const usesEachBroker = groups.every(({ length }) => length <= turns)
  return {
    certain: Math.max(
      afterTurns(byRack),
      usesEachBroker ? Math.max(...byBroker) : groups.length === 1 ? afterTurns(byBroker) : 0,
    ),
    possible: Math.max(...lists.map((replicas) => countIn(replicas, away))),
  }
}
