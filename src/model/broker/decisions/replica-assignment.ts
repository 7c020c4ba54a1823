import type { BrokerId } from "../state.ts"

/** Where an assignment of partitions to brokers starts. Kafka draws the first two numbers at random. */
export interface AssignmentStart {
  /** The index, among the brokers, of the first replica of partition 0. */
  readonly startIndex: number
  /** The distance of the second replica from the first. */
  readonly shift: number
  /** The first partition to assign. It is larger than 0 when partitions are added to a topic. */
  readonly firstPartition: number
}

/**
 * Assigns partitions to brokers without regard to racks. The first replicas go to the brokers in turn. The other
 * replicas follow the first at a distance that grows by one after each round over the brokers.
 * Source: AdminUtils.assignReplicasToBrokersRackUnaware.
 */
export function assignReplicas(
  brokers: readonly BrokerId[],
  partitions: number,
  replicationFactor: number,
  start: AssignmentStart,
): BrokerId[][] {
  const at = (index: number): BrokerId => brokers[index % brokers.length] as BrokerId
  return Array.from({ length: partitions }, (_, index) => {
    const partition = start.firstPartition + index
    const first = (partition + start.startIndex) % brokers.length
    const distance = shiftOf(partition, brokers.length, start)
    const others = Array.from({ length: replicationFactor - 1 }, (_, replica) =>
      at(first + 1 + ((distance + replica) % (brokers.length - 1))),
    )
    return [at(first), ...others]
  })
}

/**
 * The shift of a partition's followers. From `firstPartition` on, it grows by one at each positive multiple of the number of
 * `brokers`.
 */
export const shiftOf = (partition: number, brokers: number, { shift, firstPartition }: AssignmentStart): number =>
  shift + Math.floor(partition / brokers) - Math.max(0, Math.floor((firstPartition - 1) / brokers))

/** A mutant of `assignReplicas`, which no release has: the second replica is on the same broker as the first. */
export const assignWithRepetition = (
  brokers: readonly BrokerId[],
  partitions: number,
  replicationFactor: number,
  start: AssignmentStart,
): BrokerId[][] =>
  assignReplicas(brokers, partitions, replicationFactor, start).map(
    ([first, ...others]) => [first, first, ...others].slice(0, replicationFactor) as BrokerId[],
  )
