// How many replicas the worst partition of a topic lacks while some brokers are away, if Kafka has placed that topic at
// random.
//
// Invariant: in each placement that Kafka can choose with all brokers running, that number is from `certain` to
// `possible`.

import { assignOverRacks, groupByRack } from "../../../model/broker/decisions/rack-assignment.ts"
import { assignReplicas, type BrokerId } from "../../../model/broker/index.ts"
import type { Racks } from "../../../model/network/racks.ts"
import { upTo } from "../../../model/up-to.ts"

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

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0)

/** The number of placements grows with the square of the brokers. */
const triedBrokersMax = 50

/** A rack gets a second replica only when each rack has one. */
function boundByRacks({ brokers, racks, replicationFactor }: TopicLayout, away: readonly BrokerId[]): MissingReplicas {
  const groups = racks ? groupByRack(racks, brokers) : [brokers]
  const [whole, hit] = [
    groups.filter((one) => countIn(one, away) === one.length),
    groups.filter((one) => countIn(one, away) > 0),
  ]
  return {
    certain: Math.max(0, Math.min(replicationFactor, groups.length) - (groups.length - whole.length)),
    possible: Math.min(replicationFactor, replicationFactor > groups.length ? away.length : hit.length),
  }
}

/** With ZooKeeper, only the first broker and the first shift are random, so each placement is tried. */
export function countMissingWithZooKeeper(layout: TopicLayout, away: readonly BrokerId[]): MissingReplicas {
  const { brokers, racks, partitions, replicationFactor } = layout
  const { length } = brokers
  if (length > triedBrokersMax) return boundByRacks(layout, away)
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
  // The replicas are spread evenly: each rack gets `level` or all its brokers, and some of the larger ones get one more.
  const countUpTo = (most: number): number => sum(groups.map(({ length }) => Math.min(length, most)))
  const level = upTo(replicationFactor).findLast((most) => countUpTo(most) <= replicationFactor) ?? 0
  const extra = replicationFactor - countUpTo(level)
  const sizes = groups.map((group) => ({ group, gone: countIn(group, away), base: Math.min(group.length, level) }))
  type Rack = (typeof sizes)[number]
  /** The total over all racks, if the extra replicas go to `first`, and then where they add least, or with -1 most. */
  const totalOf = (missingIn: (rack: Rack, replicas: number) => number, sign: 1 | -1, first?: Rack): number => {
    const added = sizes
      .filter(({ group }) => group.length > level)
      .map((rack) => ({ rack, more: missingIn(rack, level + 1) - missingIn(rack, level) }))
      .sort((a, b) => Number(b.rack === first) - Number(a.rack === first) || sign * (a.more - b.more))
    return sum([...sizes.map((rack) => missingIn(rack, rack.base)), ...added.slice(0, extra).map(({ more }) => more)])
  }
  const fewestIn = ({ group, gone }: Rack, replicas: number): number => Math.max(0, replicas - (group.length - gone))
  /**
   * `counts` has, for each rack or broker, the fewest replicas that a partition lacks on its turn. Each partition takes
   * another turn, so even with the best turns first, some partition lacks this many.
   */
  const afterTurns = (counts: readonly number[]): number =>
    counts.toSorted((a, b) => a - b)[Math.min(partitions, counts.length) - 1] ?? 0
  const byRack = sizes.map((rack) => totalOf(fewestIn, 1, rack))
  const byBroker = sizes.flatMap((own) => {
    const withOne = (least: number): number =>
      totalOf(
        (rack, count) => Math.max(fewestIn(rack, count), rack === own ? Math.min(least, count) : 0),
        1,
        level === 0 ? own : undefined,
      )
    const [running, gone] = [withOne(0), withOne(1)]
    return own.group.map((broker) => (away.includes(broker) ? gone : running))
  })
  // If the first round gives each broker a replica, the worst broker's count is certain.
  const round = Math.min(partitions, brokers.length)
  const turns = replicationFactor >= groups.length ? round : Math.floor(round / groups.length) * replicationFactor
  const usesEachBroker = groups.every(({ length }) => length <= turns)
  return {
    certain: Math.max(
      afterTurns(byRack),
      usesEachBroker ? Math.max(...byBroker) : groups.length === 1 ? afterTurns(byBroker) : 0,
    ),
    possible: totalOf(({ gone }, replicas) => Math.min(gone, replicas), -1),
  }
}
