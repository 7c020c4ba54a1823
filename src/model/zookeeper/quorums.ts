/**
 * Which sets of ZooKeeper servers are a quorum. Normally that is a majority of the voters. If servers have a `seat`,
 * which is a group and a weight, quorums are hierarchical. If they have their own lists of `members`, as during a
 * rolling change of the configuration, each server counts by its own list. A user can also replace the rules for
 * election quorums and commit quorums.
 */
import { applyRule } from "../apply-rule.ts"
import { isHierarchicalQuorum, majority, type QuorumShare, type WeightedVoter } from "../quorum/index.ts"
import type { Rules } from "../rules.ts"
import { upTo } from "../up-to.ts"
import { ensembleSize, type ZkServer } from "./state.ts"

/**
 * The size of a quorum among so many servers. Only `majority` is right. With `half`, two halves of an even ensemble need not
 * share a server, and `minority` is one fewer than a majority.
 */
export const quorumSize = (kind: QuorumShare, servers: number): number =>
  kind === "half" ? Math.ceil(servers / 2) : Math.max(1, majority(servers) - Number(kind === "minority"))

/** What counting votes needs to know of each server. Without seats every voter counts the same. */
export type VotersById = Readonly<Record<number, Pick<ZkServer, "observer" | "seat" | "members"> | undefined>>

/** Whether some servers include a quorum of the voters (rules quorum.majority and quorum.hierarchical). */
export function includesQuorum(servers: VotersById, kind: QuorumShare, isMember: (id: number) => boolean): boolean {
  const size = ensembleSize(servers)
  const members: number[] = []
  for (let id = 1; id <= size; id += 1) if (isMember(id)) members.push(id)
  if (servers[1]?.members !== undefined) return outvoteTheRest(servers, kind, members)
  if (servers[1]?.seat === undefined) return members.length >= quorumSize(kind, size)
  const voters: WeightedVoter<number>[] = []
  for (let id = 1; id <= size; id += 1) voters.push({ id, group: 0, weight: 0, ...servers[id]?.seat })
  return isHierarchicalQuorum(members, voters, kind)
}

/**
 * Whether some servers include a quorum as the server `id` counts them: by its own list of members, if it has one (rule
 * zookeeper.member-lists).
 */
function includesQuorumFor(
  servers: VotersById,
  id: number,
  kind: QuorumShare,
  isMember: (id: number) => boolean,
): boolean {
  const list = servers[id]?.members
  if (list === undefined) return includesQuorum(servers, kind, isMember)
  return list.filter(isMember).length >= quorumSize(kind, list.length)
}

/** The two decisions that need a quorum, by the names of their choices. */
export type QuorumKind = "electionQuorum" | "writeQuorum"

/** What counts as a quorum in an ensemble. */
export interface QuorumRules {
  readonly behaviour: Readonly<Record<QuorumKind, QuorumShare>>
  readonly replacedRules?: Rules | undefined
}

/** Whether some servers can elect a leader or commit its transaction, as the server `countedBy` sees it. */
export function hasQuorum(
  { behaviour, replacedRules }: QuorumRules,
  kind: QuorumKind,
  servers: VotersById,
  leader: number,
  isMember: (id: number) => boolean,
  countedBy = leader,
): boolean {
  const share = behaviour[kind]
  const rule = kind === "electionQuorum" ? replacedRules?.zabElectionQuorum : replacedRules?.zabCommitQuorum
  if (rule === undefined) return includesQuorumFor(servers, countedBy, share, isMember)
  const voters = [...(servers[countedBy]?.members ?? upTo(ensembleSize(servers)))]
  const members = voters.filter(isMember)
  // The model's own decision, which a user's rule can call with any voters. Without weights, those voters count as the list of
  // members of `countedBy`.
  function original(all: readonly number[], some: readonly number[]): boolean {
    const votersById = servers[1]?.seat === undefined ? { [countedBy]: { members: all } } : servers
    return includesQuorumFor(votersById, countedBy, share, (id) => some.includes(id))
  }
  if (kind === "writeQuorum")
    return applyRule(replacedRules, "zabCommitQuorum", { leader, voters, acks: members }, (given) =>
      original(given.voters, given.acks),
    )
  return applyRule(replacedRules, "zabElectionQuorum", { candidate: leader, voters, votes: members }, (given) =>
    original(given.voters, given.votes),
  )
}

export const replacesZabQuorum = (rules: Rules | undefined): boolean =>
  rules?.zabElectionQuorum !== undefined || rules?.zabCommitQuorum !== undefined

/** Whether an established leader has enough followers to stay. Where a user's two quorums differ, either one is enough. */
export function keepsQuorum(
  rules: QuorumRules,
  servers: VotersById,
  leader: number,
  isMember: (id: number) => boolean,
  countedBy = leader,
): boolean {
  if (hasQuorum(rules, "electionQuorum", servers, leader, isMember, countedBy)) return true
  const { replacedRules } = rules
  if (!replacesZabQuorum(replacedRules)) return false
  // The choice `writeQuorum` must affect only commits, and not whether a leader stays. So wherever this check falls back on the
  // model's own count, it uses the share of `electionQuorum`.
  const { electionQuorum } = rules.behaviour
  const behaviour = { electionQuorum, writeQuorum: electionQuorum }
  return hasQuorum({ behaviour, replacedRules }, "writeQuorum", servers, leader, isMember, countedBy)
}

/** Where lists differ, some servers are a quorum if they can elect one of them, and the rest cannot. */
function outvoteTheRest(servers: VotersById, kind: QuorumShare, some: readonly number[]): boolean {
  return canElectOne(servers, kind, some) && !canElectOne(servers, "majority", othersThan(servers, some))
}

/** Whether the lists of members let two sets of servers each elect a leader, without a server in common. */
export function hasDisjointQuorums(servers: VotersById): boolean {
  const sets = upTo(ensembleSize(servers)).reduce<number[][]>(
    (all, id) => all.flatMap((set) => [set, [...set, id]]),
    [[]],
  )
  return sets.some((some) => [some, othersThan(servers, some)].every((set) => canElectOne(servers, "majority", set)))
}

const othersThan = (servers: VotersById, some: readonly number[]): readonly number[] =>
  upTo(ensembleSize(servers)).filter((id) => !some.includes(id))

/** Whether some servers can elect one of them, each by its own list of members. */
export function canElectOne(servers: VotersById, kind: QuorumShare, some: readonly number[]): boolean {
  const canVoteFor = (voter: number, id: number): boolean =>
    some.includes(voter) && listsMember(servers, voter, voter) && listsMember(servers, voter, id)
  return some.some((id) => includesQuorumFor(servers, id, kind, (voter) => canVoteFor(voter, id)))
}

/** Whether a server has another one in its list of members. A server that does not list itself refuses to start. */
export const listsMember = (servers: VotersById, id: number, other: number): boolean =>
  servers[id]?.members?.includes(other) !== false

/** Whether a server can be elected: not with weight 0 (`FastLeaderElection.totalOrderPredicate`). */
export const mayLead = (servers: VotersById, id: number): boolean => servers[id]?.seat?.weight !== 0
