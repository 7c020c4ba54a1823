import { castDraft } from "immer"
import { linkName } from "../../network/state.ts"
import { upTo } from "../../up-to.ts"
import { fromDraft } from "../data/tree.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { hasVote } from "../servers.ts"
import { serverProcess, type ZooKeeperDraft, type ZooKeeperView } from "../state.ts"
import { type Elector, newElection, notificationOf, processNotification, replyTo } from "./election.ts"
import { keepsElectionEpoch } from "./election.variants.ts"
import type { Notification } from "./messages.ts"
import { isVoter, peerOf } from "./peers.ts"
import type { Election, Vote } from "./state.ts"
import { ownVote } from "./vote.ts"

/** Whether servers elect by notifications and not by an oracle. */
export const usesNotifications = ({ behaviour }: EnsembleSetup): boolean =>
  behaviour.grain === "server" && behaviour.election === "fast"

/** A server as the election rules see it. `own` is its vote for itself, or null if it may not vote. */
export const electorAt = (state: ZooKeeperView, ensemble: EnsembleSetup, id: number): Elector => ({
  id,
  own:
    isVoter(ensemble, id) && hasVote(ensemble.behaviour, state.servers[id])
      ? ownVote(state, id, ensemble.behaviour.lastZxid)
      : null,
  ensemble,
})

/**
 * A server starts an election and sends its vote to all voters. `formerVote` is the result of its last election, with
 * which it replies to observers. It is dropped if there are none.
 */
export function beginElection(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  formerVote: Vote | null,
): void {
  if (!usesNotifications(ensemble)) return
  const elector = electorAt(draft, ensemble, id)
  const hasObservers = ensemble.behaviour.observers > 0
  const { round } = peerOf(draft, id).election
  const election = newElection(elector, round + 1, hasObservers ? (formerVote ?? elector.own) : null)
  peerOf(draft, id).election = castDraft(election)
  sendVote(draft, ensemble, id, election)
}

function sendVote(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, election: Election): void {
  for (const to of upTo(ensemble.servers))
    if (to !== id) sendNotification(draft, ensemble, id, to, notificationOf(election))
}

const route = (from: number, to: number): string => linkName(serverProcess(from), serverProcess(to))

/**
 * Sends a notification. Only the newest one from a server to another is kept, even if a connection or a process fails,
 * because `QuorumCnxManager` sends the last one again after a lost connection. A server that would read two in a row
 * can still read the first before the second is sent. Two cases are left out: a server cannot read a third server's
 * reaction to the second one before the first, and it cannot read the same one twice.
 */
export function sendNotification(
  draft: ZooKeeperDraft,
  { behaviour }: EnsembleSetup,
  from: number,
  to: number,
  notification: Notification,
): void {
  const isLate = notification.state !== "looking" && draft.peers[to]?.state !== "looking"
  draft.electionChannels[route(from, to)] =
    isLate && behaviour.lateAnswers === "dropped" ? [] : [castDraft(notification)]
}

/** With `lateAnswers: dropped`, replies to a server whose election has ended are lost. */
function dropLateReplies(draft: ZooKeeperDraft, to: number): void {
  for (const from of Object.keys(draft.peers).map(Number)) {
    const first = draft.electionChannels[route(from, to)]?.[0]
    if (first !== undefined && first.state !== "looking") draft.electionChannels[route(from, to)] = []
  }
}

/** A server replies to a notification. If it is looking, it also updates its election. */
export function handleNotification(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  from: number,
  notification: Notification,
): void {
  const { state } = peerOf(draft, id)
  const before: Election = fromDraft(peerOf(draft, id).election)
  const reply = replyTo(ensemble, state, before, from, notification)
  if (reply !== null) sendNotification(draft, ensemble, id, from, reply)
  if (state !== "looking") return
  const { election, isVoteNew, found } = processNotification(electorAt(draft, ensemble, id), before, from, notification)
  if (found !== null) {
    endElection(draft, ensemble, id, found)
    return
  }
  peerOf(draft, id).election = castDraft(election)
  if (isVoteNew) sendVote(draft, ensemble, id, election)
}

/** A server's election has ended: it leads, follows or observes. */
export function endElection(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  id: number,
  { vote, round }: { readonly vote: Vote; readonly round: number },
): void {
  const peer = peerOf(draft, id)
  const isLeader = vote.leader === id
  if (isLeader) peer.state = "leading"
  else peer.state = isVoter(ensemble, id) ? "following" : "observing"
  peer.phase = "discovery"
  peer.leader = isLeader ? null : vote.leader
  peer.election = castDraft(concluded(round, vote))
  if (ensemble.behaviour.lateAnswers === "dropped") dropLateReplies(draft, id)
}

/** A server that starts to serve names its leader with the epoch that they agreed on (rule zookeeper.vote-refresh). */
export function refreshVote(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, epoch: number): void {
  const peer = peerOf(draft, id)
  const { round, vote } = peer.election
  if (!usesNotifications(ensemble) || keepsElectionEpoch(ensemble) || vote === null) return
  peer.election = castDraft(concluded(round, { leader: vote.leader, zxid: vote.zxid, epoch }))
}

/** An election that has ended with this vote. */
const concluded = (round: number, vote: Vote): Election => ({
  round,
  vote,
  received: {},
  outOfElection: {},
  isDecided: false,
  formerVote: null,
})
