/** A voter with its group and its weight there. */
export interface WeightedVoter<Id> {
  readonly id: Id
  readonly group: number
  readonly weight: number
}

/**
 * How much of a whole is enough. The right value is `majority`, which is more than half. The others are deliberately wrong:
 * `half` also accepts exactly half, and `minority` accepts one less than a majority.
 */
export type QuorumShare = "majority" | "half" | "minority"

const isEnough = (part: number, whole: number, share: QuorumShare): boolean =>
  whole > 0 && part > 0 && 2 * part > whole - { majority: 0, half: 1, minority: 2 }[share]

/**
 * Whether the members have enough of the weight in enough of the groups. Groups without weight, members that are not
 * voters, and repeated members do not count. With majorities any two such sets share a voter, because they share a
 * group in which both have more than half of the weight.
 * `QuorumHierarchical.containsQuorum` of ZooKeeper (zookeeper-server,
 * `org/apache/zookeeper/server/quorum/flexible/QuorumHierarchical.java`), where a half is rounded down and then
 * exceeded.
 */
export function isHierarchicalQuorum<Id>(
  members: Iterable<Id>,
  voters: readonly WeightedVoter<Id>[],
  share: QuorumShare = "majority",
): boolean {
  const present = new Set(members)
  const groups = new Map<number, { whole: number; part: number }>()
  for (const { id, group, weight } of voters) {
    const { whole, part } = groups.get(group) ?? { whole: 0, part: 0 }
    groups.set(group, { whole: whole + weight, part: part + (present.has(id) ? weight : 0) })
  }
  const weighed = [...groups.values()].filter(({ whole }) => whole > 0)
  return isEnough(weighed.filter(({ whole, part }) => isEnough(part, whole, share)).length, weighed.length, share)
}
