import { sameData } from "../../../engine/data.ts"
import { connected } from "../../network/channels.ts"
import { linkName } from "../../network/state.ts"
import { joinWithAnd } from "../../story-parts.ts"
import type { Notification } from "../peer/messages.ts"
import type { Election, Vote } from "../peer/state.ts"
import { areEnough } from "../quorums.ts"
import { lastLogged } from "../servers.ts"
import { ensembleSize, serverProcess, type ZooKeeperState } from "../state.ts"
import { roleText } from "./columns.ts"
import { rankText, type Scene, serverIds, serversText, voteText, when, zxidText } from "./words.ts"

/** What a server became in its ensemble, and why. */
export function roleNews(scene: Scene, id: number): readonly string[] {
  const { before, after, called } = scene
  const was = roleText(before, id)
  const is = roleText(after, id)
  if (was === is || was === "down" || is === "down") return []
  if (is === "leads") return [electedText(scene, id)]
  if (is === "hangs") return ["hangs"]
  if (is !== "looks") return [`${is} ${called} ${leaderOf(after, id)}`]
  return [was === "leads" || was === "hangs" ? stepDownText(scene, id) : `leaves ${called} ${leaderOf(before, id)}`]
}

/** A serving leader that all voters follow steps down only if it has no zxid left. */
function stepDownText({ before, step }: Scene, id: number): string {
  const supporters = supportersOf(before, id)
  if (step.action !== "LeaderStepsDown") return "stops leading"
  if (!areEnough(before.servers, "majority", (one) => supporters.includes(one)))
    return "stops leading without a majority"
  const isUsedUp = before.servers[id]?.role === "leading" && supporters.length === ensembleSize(before.servers)
  return isUsedUp ? "stops leading at the last zxid of its epoch" : "stops leading"
}

/** A leader, and the voters that follow it and can reach it. */
export function supportersOf(state: ZooKeeperState, leader: number): readonly number[] {
  const follows = (id: number): boolean =>
    roleText(state, id) === "follows" &&
    leaderOf(state, id) === leader &&
    state.peers[id]?.connection !== "lost" &&
    connected(state.links, serverProcess(id), serverProcess(leader))
  return serverIds(state).filter((id) => id === leader || follows(id))
}

export const leaderOf = ({ peers, servers }: ZooKeeperState, id: number): number | null =>
  peers[id]?.leader ?? servers[id]?.leader ?? null

/** An election in one step names its voters, whose votes are compared. Otherwise the server has counted votes itself. */
function electedText({ before, after, step, called }: Scene, id: number): string {
  const { voters, from } = step.choice as { readonly voters?: readonly number[]; readonly from?: number }
  const counted = before.peers[id]?.election
  const result = after.peers[id]?.election
  if (voters === undefined && counted !== undefined) {
    const [last] =
      from === undefined ? [] : (before.electionChannels[linkName(serverProcess(from), serverProcess(id))] ?? [])
    const votes = { ...votesIn(counted), ...(from !== undefined && { [from]: last }) }
    return `becomes the leader in round ${result?.round} with ${votesText(votes, id, called)}`
  }
  const rivals = (voters ?? []).filter((voter) => voter !== id).map((voter) => voteText(rankOf(before, voter), called))
  return `wins the election with ${rankText(rankOf(before, id))} ${rivals.length === 0 ? "alone" : `against ${joinWithAnd(rivals)}`}`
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
function votesText(votes: Votes, leader: number, called: string): string {
  const voters = Object.entries(votes)
    .filter(([, one]) => one?.vote?.leader === leader)
    .map(([from]) => Number(from))
  if (voters.length === 0) return "no vote"
  return voters.length === 1 ? `only the vote of ${called} ${voters[0]}` : `the votes of ${serversText(voters, called)}`
}

/** What a looking server votes for, and whether it treats the votes as enough. */
export function voteNews({ before, after, called }: Scene, id: number): readonly string[] {
  const was = before.peers[id]?.election
  const is = after.peers[id]?.election
  if (was === undefined || is?.vote == null || roleText(after, id) !== "looks") return []
  const { vote, round, isDecided } = is
  const isNew = was.round !== round || !sameData(was.vote, vote)
  return [
    ...when(isNew, `votes for ${candidateText(vote, id, called)} in round ${round}`),
    ...when(
      isDecided && (isNew || !was.isDecided),
      `counts ${votesText(votesIn(is), vote.leader, called)} as a quorum`,
    ),
  ]
}

/** The candidate in the vote of a server. */
export const candidateText = (vote: Vote, id: number, called: string): string =>
  vote.leader === id ? `itself ${rankText(vote)}` : voteText(vote, called)

/** Whether a server has begun to serve clients, and how far it has applied the transactions then. */
export function servingNews({ before, after }: Scene, id: number): readonly string[] {
  const was = before.servers[id]
  const is = after.servers[id]
  if (after.peers[id] === undefined || was?.role !== "looking" || is === undefined || is.role === "looking") return []
  const isBehind = after.history.zkCommitted.some((zxid) => zxid > is.lastProcessed)
  return [`begins to serve ${isBehind ? "while it is only at" : "at"} ${zxidText(is.lastProcessed)}`]
}
