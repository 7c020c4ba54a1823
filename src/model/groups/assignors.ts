import type { PartitionName, TopicName } from "../broker/ids.ts"
import { topicOf } from "../broker/names.ts"

export interface Subscription {
  readonly topics: readonly TopicName[]
  readonly owned: readonly PartitionName[]
}

/** Gives each of the subscribed partitions to one member. The result has the order of the members. */
export type Assignor = (partitions: readonly PartitionName[], members: readonly Subscription[]) => PartitionName[][]

const wants = ({ topics }: Pick<Subscription, "topics">, partition: PartitionName): boolean =>
  topics.includes(topicOf(partition))

export const filterSubscribed = (
  partitions: readonly PartitionName[],
  members: readonly Pick<Subscription, "topics">[],
): PartitionName[] => partitions.filter((partition) => members.some((member) => wants(member, partition)))

/** Cuts each topic into ranges. The first members get the longer ones (RangeAssignor). */
export const assignRanges: Assignor = (partitions, members) =>
  members.map((member) =>
    member.topics.flatMap((topic) => {
      const all = partitions.filter((one) => topicOf(one) === topic)
      const readers = members.filter(({ topics }) => topics.includes(topic))
      const startOf = (at: number): number =>
        at * Math.floor(all.length / readers.length) + Math.min(at, all.length % readers.length)
      return all.slice(startOf(readers.indexOf(member)), startOf(readers.indexOf(member) + 1))
    }),
  )

/** Leaves partitions with their owners, gives the others to the member with the fewest, and then evens the shares out. */
export const assignSticky: Assignor = (partitions, members) => {
  const shares = members.map((member) => ({
    ...member,
    owned: member.owned.filter((one) => wants(member, one) && partitions.includes(one)),
  }))
  const smallestFor = (partition: PartitionName) =>
    shares.filter((one) => wants(one, partition)).sort((a, b) => a.owned.length - b.owned.length)[0]?.owned ?? []
  const taken = new Set(shares.flatMap(({ owned }) => owned))
  for (const partition of partitions) if (!taken.has(partition)) smallestFor(partition).push(partition)
  function moveOne(): boolean {
    for (const { owned } of shares.toSorted((a, b) => b.owned.length - a.owned.length)) {
      const moved = owned.findLast((one) => smallestFor(one).length + 1 < owned.length)
      if (moved === undefined) continue
      smallestFor(moved).push(moved)
      owned.splice(owned.indexOf(moved), 1)
      return true
    }
    return false
  }
  // Each move lowers the sum of the squares of the sizes, so this ends.
  let hasMoved = true
  while (hasMoved) hasMoved = moveOne()
  return shares.map(({ owned }) => owned.sort())
}
