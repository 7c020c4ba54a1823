// Assigns partitions to brokers that have racks. In both modes, a rack gets a second replica of a partition only when each rack has one.

import type { Racks } from "../../network/racks.ts"
import type { BrokerId } from "../state.ts"
import { type AssignmentStart, assignReplicas, shiftOf } from "./replica-assignment.ts"

/** The brokers of each rack that has some of them. Racks are in the order of their names. */
export const groupByRack = (racks: Racks, brokers: readonly BrokerId[]): readonly (readonly BrokerId[])[] =>
  Object.keys(racks)
    .toSorted()
    .map((rack) => brokers.filter((broker) => racks[rack]?.includes(broker)))
    .filter((group) => group.length > 0)

/** The first of each list, then the second of each, and so on. */
const interleave = (groups: readonly (readonly BrokerId[])[]): readonly BrokerId[] =>
  groups.flat().flatMap((_, round) => groups.flatMap((group) => group[round] ?? []))

const rotate = <T>(list: readonly T[], by: number): readonly T[] =>
  list.map((_, index) => list[(index + by) % list.length] as T)

/** The order in which brokers get first replicas: one of each rack in turn (AdminUtils.getRackAlternatedBrokerList). */
export const alternateRacks = (racks: Racks, brokers: readonly BrokerId[]): readonly BrokerId[] =>
  interleave(groupByRack(racks, brokers))

/**
 * With ZooKeeper, the followers come from the alternating list. A broker is passed over while its rack has a replica
 * and another rack has none. Source: AdminUtils.assignReplicasToBrokersRackAware.
 *
 * Returns the replicas of each partition. `start` says which broker gets the first replica of partition 0, how far the
 * followers are shifted from it, and which partition is the first to assign.
 */
export function assignOverRacks(
  racks: Racks,
  brokers: readonly BrokerId[],
  partitions: number,
  replicationFactor: number,
  start: AssignmentStart,
): BrokerId[][] {
  const groups = groupByRack(racks, brokers)
  const order = interleave(groups)
  return listRounds(order, partitions, start).map(({ leader, shift }) => {
    const others = rotate(rotate(order, order.indexOf(leader)).slice(1), shift * groups.length)
    const replicas = [leader]
    // The first pass over the others reaches each rack, and the second each broker.
    for (const broker of [...others, ...others]) {
      if (replicas.length >= replicationFactor) break
      const empty = groups.filter((group) => !group.some((one) => replicas.includes(one)))
      const fits = empty.length === 0 ? !replicas.includes(broker) : empty.flat().includes(broker)
      if (fits) replicas.push(broker)
    }
    return replicas
  })
}

/**
 * Returns a function that hands out the brokers of a rack one by one, and undefined when none is left. Its `epoch` is no leader
 * epoch: it identifies the partition that asks. Each new partition gets all brokers again, and begins one broker later.
 */
function createRotation(brokers: readonly BrokerId[], first: number): (epoch: number) => BrokerId | undefined {
  let [offset, taken, lastEpoch] = [first, 0, 0]
  return (epoch) => {
    if (epoch !== lastEpoch) [offset, taken, lastEpoch] = [offset + 1, 0, epoch]
    return taken < brokers.length ? brokers[(offset + taken++) % brokers.length] : undefined
  }
}

/**
 * With KRaft, the racks take turns for all replicas, and each partition begins one rack later. A rack gives its active brokers
 * first, and then its fenced ones, so a rack that is down gets replicas too. The first replica is always active. Source:
 * StripedReplicaPlacer. `start` stands for its random offsets, and its shuffles leave the order as it is. The `leading` rack is
 * the first in turn that has an active broker. It gives the first replica, and so skips the first round.
 */
export function stripeOverRacks(
  racks: Racks,
  active: readonly BrokerId[],
  partitions: number,
  replicationFactor: number,
  start: AssignmentStart,
  fenced: readonly BrokerId[] = [],
): BrokerId[][] {
  const [{ leader = 0, shift = 0 } = {}] = listRounds(alternateRacks(racks, active), 1, start)
  const groups = groupByRack(racks, [...active, ...fenced])
  const first = groups.findIndex((group) => group.includes(leader))
  const position = groups[first]?.indexOf(leader) ?? 0
  const rotations = rotate(groups, first).map((group, turn) => {
    const preferred = group.filter((broker) => active.includes(broker))
    return {
      nextActive: createRotation(preferred, position + (turn === 0 ? 0 : shift)),
      nextFenced: createRotation(group.slice(preferred.length), 0),
    }
  })
  return Array.from({ length: partitions }, (_, index) => {
    const epoch = active.length > 1 ? index % active.length : index
    const turns = rotate(rotations, index)
    const replicas: BrokerId[] = []
    const leading = turns.find(({ nextActive }) => {
      const broker = nextActive(epoch)
      return broker !== undefined && replicas.push(broker)
    })
    for (let round = 0; round < replicationFactor; round += 1)
      for (const rack of turns) {
        if (replicas.length === replicationFactor || (round === 0 && rack === leading)) continue
        const broker = rack.nextActive(epoch) ?? rack.nextFenced(epoch)
        if (broker !== undefined) replicas.push(broker)
      }
    return replicas
  })
}

/** For `racksAdvanceTogether`: each partition is assigned as if it were the first of its topic. */
export const stripeEachAlone: typeof stripeOverRacks = (
  racks,
  active,
  partitions,
  replicationFactor,
  start,
  fenced,
) => {
  const order = alternateRacks(racks, active)
  return listRounds(order, partitions, start).flatMap(({ leader, shift }) => {
    const own = { startIndex: order.indexOf(leader), shift, firstPartition: 0 }
    return stripeOverRacks(racks, active, 1, replicationFactor, own, fenced)
  })
}

/** The first replica of each partition, and the shift of its followers, which grows after each round over the brokers. */
function listRounds(
  order: readonly BrokerId[],
  partitions: number,
  start: AssignmentStart,
): readonly { readonly leader: BrokerId; readonly shift: number }[] {
  return assignReplicas(order, partitions, 1, start).map(([leader], index) => ({
    leader: leader as BrokerId,
    shift: shiftOf(start.firstPartition + index, order.length, start),
  }))
}
