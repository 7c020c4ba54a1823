/**
 * The timeline's text for elections: changes of a server's role and of its vote, and the moment when it begins to
 * serve. The `describe…` functions compare the states before and after a step, and return phrases whose subject is the
 * server.
 */
import { sameData } from "../../../engine/data.ts"
import { connected } from "../../network/channels.ts"
import { linkName } from "../../network/state.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import type { Notification } from "../peer/messages.ts"
import type { Election, Vote } from "../peer/state.ts"
import { includesQuorum } from "../quorums.ts"
import { lastLogged } from "../servers.ts"
import { ensembleSize, serverProcess, type ZooKeeperState } from "../state.ts"
import { formatRole } from "./columns.ts"
import { formatRank, formatServers, formatVote, formatZxid, phraseIf, serverIds, type ZkStepContext } from "./format.ts"

/** What a server became in its ensemble, and why. */
export function describeRoleChanges(context: ZkStepContext, id: number): readonly string[] {
  const { before, after, serverLabel } = context
  const was = formatRole(before, id)
  const is = formatRole(after, id)
  if (was === is || was === "down" || is === "down") return []
  if (is === "leads") return [formatElected(context, id)]
  if (is === "hangs") return ["hangs"]
  if (is !== "looks") return [`${is} ${serverLabel} ${leaderOf(after, id)}`]
  return [
    was === "leads" || was === "hangs" ? formatStepDown(context, id) : `leaves ${serverLabel} ${leaderOf(before, id)}`,
  ]
}

/** A serving leader that all voters follow steps down only if it has no zxid left. */
function formatStepDown({ before, step }: ZkStepContext, id: number): string {
  const supporters = listSupporters(before, id)
  if (step.action !== "LeaderStepsDown") return "stops leading"
  if (!includesQuorum(before.servers, "majority", (one) => supporters.includes(one)))
    return "stops leading without a majority"
  const isUsedUp = before.servers[id]?.role === "leading" && supporters.length === ensembleSize(before.servers)
  return isUsedUp ? "stops leading at the last zxid of its epoch" : "stops leading"
}

/** A leader, and the voters that follow it and can reach it. */
export function listSupporters(state: ZooKeeperState, leader: number): readonly number[] {
  const follows = (id: number): boolean =>
    formatRole(state, id) === "follows" &&
    leaderOf(state, id) === leader &&
    state.peers[id]?.connection !== "lost" &&
    connected(state.links, serverProcess(id), serverProcess(leader))
  return serverIds(state).filter((id) => id === leader || follows(id))
}

export const leaderOf = ({ peers, servers }: ZooKeeperState, id: number): number | null =>
  peers[id]?.leader ?? servers[id]?.leader ?? null

/** An election in one step names its voters, whose votes are compared. Otherwise the server has counted votes itself. */
function formatElected({ before, after, step, serverLabel }: ZkStepContext, id: number): string {
  const { voters, from } = step.choice as { readonly voters?: readonly number[]; readonly from?: number }
  const counted = before.peers[id]?.election
  const result = after.peers[id]?.election
  if (voters === undefined && counted !== undefined) {
    const [last] =
      from === undefined ? [] : (before.electionChannels[linkName(serverProcess(from), serverProcess(id))] ?? [])
    // The end of an election clears the votes, so they are rebuilt from the earlier state and the last notification.
    // `received` has the votes of the round, and `outOfElection` those of servers that already follow or lead.
    const earlier = result?.round === counted.round ? votesIn(counted) : counted.outOfElection
    const votes = { ...earlier, ...(from !== undefined && { [from]: last }) }
    return `becomes the leader in round ${result?.round} with ${formatVotes(votes, id, serverLabel)}`
  }
  const rivals = (voters ?? [])
    .filter((voter) => voter !== id)
    .map((voter) => formatVote(rankOf(before, voter), serverLabel))
  return `wins the election with ${formatRank(rankOf(before, id))} ${rivals.length === 0 ? "alone" : `against ${joinWithAnd(rivals)}`}`
}

/** A server's vote for itself. */
function rankOf({ servers, peers }: ZooKeeperState, id: number): Vote {
  const server = servers[id]
  if (server === undefined) return { leader: id, epoch: 0, zxid: 0 }
  return { leader: id, epoch: server.currentEpoch, zxid: peers[id] ? server.lastProcessed : lastLogged(server) }
}

/** The last vote of each server that a looking one has counted. */
type Votes = Readonly<Record<number, Notification | undefined>>

const votesIn = ({ received, outOfElection }: Election): Votes => ({ ...outOfElection, ...received })

/** `the votes of servers 1 and 3` */
function formatVotes(votes: Votes, leader: number, serverLabel: string): string {
  const voters = Object.entries(votes)
    .filter(([, one]) => one?.vote?.leader === leader)
    .map(([from]) => Number(from))
  if (voters.length === 0) return "no vote"
  return voters.length === 1
    ? `only the vote of ${serverLabel} ${voters[0]}`
    : `the votes of ${formatServers(voters, serverLabel)}`
}

/** What a looking server votes for, and whether it treats the votes as enough. */
export function describeVoteChanges({ before, after, serverLabel }: ZkStepContext, id: number): readonly string[] {
  const was = before.peers[id]?.election
  const is = after.peers[id]?.election
  if (was === undefined || is?.vote == null || formatRole(after, id) !== "looks") return []
  const { vote, round, isDecided } = is
  const isNew = was.round !== round || !sameData(was.vote, vote)
  return [
    ...phraseIf(isNew, `votes for ${formatCandidate(vote, id, serverLabel)} in round ${round}`),
    ...phraseIf(
      isDecided && (isNew || !was.isDecided),
      `counts ${formatVotes(votesIn(is), vote.leader, serverLabel)} as a quorum`,
    ),
  ]
}

/** The candidate in the vote of a server. */
export const formatCandidate = (vote: Vote, id: number, serverLabel: string): string =>
  vote.leader === id ? `itself ${formatRank(vote)}` : formatVote(vote, serverLabel)

/** Whether a server has begun to serve clients, and how far it has applied the transactions then. */
export function describeServing({ before, after }: ZkStepContext, id: number): readonly string[] {
  const was = before.servers[id]
  const is = after.servers[id]
  if (after.peers[id] === undefined || was?.role !== "looking" || is === undefined || is.role === "looking") return []
  const isBehind = after.history.zkCommitted.some((zxid) => zxid > is.lastProcessed)
  return [`begins to serve ${isBehind ? "while it is only at" : "at"} ${formatZxid(is.lastProcessed)}`]
}
