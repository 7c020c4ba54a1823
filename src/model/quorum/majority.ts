import { QuorateError } from "../../support/errors.ts"

/**
 * The smallest number of voters that is more than half of them. Any two sets of this size share a voter, so no quorum
 * can miss what another one has decided.
 * `QuorumMaj` of ZooKeeper: `half = votingMembers.size() / 2`, and a set is a quorum when `ackSet.size() > half`
 * (zookeeper-server, `org/apache/zookeeper/server/quorum/flexible/QuorumMaj.java`).
 *
 * @example
 * majority(4) // 3
 */
export function majority(voters: number): number {
  return Math.floor(checkVoterCount(voters) / 2) + 1
}

/** How many voters can fail while a majority remains: `tolerated(5)` is 2. */
export function tolerated(voters: number): number {
  return voters - majority(voters)
}

/**
 * Whether the members include a majority of the voters. Members that are not voters, and repeated members, do not
 * count.
 *
 * @example
 * isQuorum([1, 3], [1, 2, 3]) // true
 */
export function isQuorum<Id>(members: Iterable<Id>, voters: readonly Id[]): boolean {
  const present = new Set(members)
  return voters.filter((voter) => present.has(voter)).length >= majority(voters.length)
}

/** The fewest voters that two quorums of this size share. Majorities share at least one. */
export function overlap(voters: number, size = majority(voters)): number {
  return Math.max(0, 2 * size - checkVoterCount(voters))
}

function checkVoterCount(voters: number): number {
  if (Number.isSafeInteger(voters) && voters >= 1) return voters
  throw new QuorateError("USAGE", `expected a whole number of voters, at least 1, found ${voters}`)
}
