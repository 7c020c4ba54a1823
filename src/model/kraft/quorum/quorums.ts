/** The two quorums of KRaft, for elections and for commits. Both are majorities, unless a user replaces the rule. */
import { applyRule } from "../../apply-rule.ts"
import type { Kraft } from "../kraft.ts"
import { majorityOf, type VoterId } from "./voters.ts"
/** Whether these votes elect a candidate: those of a majority do. */
export function isElectionQuorum(
  { rules }: Kraft,
  candidate: VoterId,
  voters: readonly VoterId[],
  hasVoted: (id: VoterId) => boolean,
): boolean {
  const all = [...voters]
  const input = { candidate, voters: all, votes: all.filter(hasVoted) }
  return applyRule(
    rules.replaced,
    "kraftElectionQuorum",
    input,
    (given) => given.votes.length >= countNeeded(rules.electionQuorum, given.voters),
  )
}

/** Whether a leader can commit what these voters have: what a majority has. */
export function isCommitQuorum(
  { rules }: Kraft,
  leader: VoterId,
  voters: readonly VoterId[],
  acks: readonly VoterId[],
): boolean {
  const input = { leader, voters: [...voters], acks }
  return applyRule(
    rules.replaced,
    "kraftCommitQuorum",
    input,
    (given) => given.acks.length >= countNeeded(rules.commitQuorum, given.voters),
  )
}

/** `minority` is a mutant that needs one voter fewer than a majority, but at least one. */
const countNeeded = (quorum: "majority" | "minority", voters: readonly VoterId[]): number =>
  Math.max(1, majorityOf(voters) - Number(quorum === "minority"))
