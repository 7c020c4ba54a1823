import { sameData } from "../../../../engine/data.ts"
import { type Action, action } from "../../../../engine/model.ts"
import { invariant } from "../../../../support/errors.ts"
import { receive } from "../../../network/channels.ts"
import { linkName } from "../../../network/state.ts"
import { upTo } from "../../../up-to.ts"
import { fromDraft } from "../../data/tree.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import { serverProcess, type ZooKeeperDraft, type ZooKeeperState, type ZooKeeperView } from "../../state.ts"
import { beginLeading } from "../discovery.ts"
import { isBetter, mayDecide, notificationOf, processNotification, replyTo } from "../election.ts"
import type { Notification } from "../messages.ts"
import { electorAt, endElection, handleNotification, sendNotification } from "../notifications.ts"
import { isVoter, peerIds, peerOf } from "../peers.ts"
import type { Election, Peer } from "../state.ts"
import { carriesVotes } from "../vote-connections.ts"
import { eachPeer } from "./participants.ts"

interface Route {
  readonly from: number
  readonly to: number
}

/**
 * Servers elect a leader by sending each other their votes (`FastLeaderElection`). A server's election `isDecided` once
 * a quorum has its vote, and the server then only waits for a better vote before it concludes. Each direction between
 * two servers holds at most one notification, the newest.
 */
export const electionActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  action<ZooKeeperState, Route>("HandleNotification", {
    kind: "protocol",
    cites: [
      "zookeeper.election-messages",
      "zookeeper.election-order",
      "zookeeper.election-rounds",
      "zookeeper.election-answers",
      "zookeeper.established-leader",
      "zookeeper.leader-round",
      "zookeeper.same-votes",
      "zookeeper.vote-refresh",
      "zookeeper.late-answers",
      "zookeeper.election-connections",
      "zookeeper.election-keepalive",
      "zookeeper.empty-database",
    ],
    choices: routes(ensemble),
    guard: (state, { from, to }) => arriving(state, ensemble, from, to) !== undefined,
    effect: (draft, { from, to }) => {
      const notification = receive<Notification>(draft.electionChannels, serverProcess(from), serverProcess(to))
      const { state } = peerOf(draft, to)
      handleNotification(draft, ensemble, to, from, notification)
      if (state === "looking") leadIfElected(draft, ensemble, to)
    },
  }),
  action<ZooKeeperState, { server: number }>("ConcludeElection", {
    kind: "protocol",
    cites: [
      "zookeeper.election-majority",
      "zookeeper.election-end",
      "zookeeper.election-wait",
      "zookeeper.last-zxid",
      "zookeeper.truncated-snapshot",
      "quorum.hierarchical",
    ],
    choices: eachPeer(ensemble),
    guard: (state, { server }) =>
      isDecided(state, server) &&
      (ensemble.behaviour.electors === "anyQuorum" || !awaitsBetter(state, ensemble, server)),
    effect: (draft, { server }) => conclude(draft, ensemble, server),
  }),
  action<ZooKeeperState, { server: number }>("ConcludeElectionEarly", {
    kind: "fault",
    spends: "timeouts",
    cites: ["zookeeper.election-wait"],
    choices: eachPeer(ensemble),
    guard: (state, { server }) => isDecided(state, server) && awaitsBetter(state, ensemble, server),
    effect: (draft, { server }) => conclude(draft, ensemble, server),
  }),
  action<ZooKeeperState, { server: number }>("CountVotesAgain", {
    kind: "protocol",
    cites: ["zookeeper.election-resend"],
    choices: eachPeer(ensemble),
    guard: (state, { server }) => hasUncountedQuorum(state, ensemble, server),
    effect: (draft, { server }) => {
      peerOf(draft, server).election.isDecided = true
    },
  }),
  action<ZooKeeperState, Route>("ResendNotification", {
    kind: "protocol",
    cites: ["zookeeper.election-resend"],
    choices: routes(ensemble).filter(({ to }) => isVoter(ensemble, to)),
    guard: (state, route) => isResendUseful(state, ensemble, route),
    effect: (draft, { from, to }) =>
      sendNotification(draft, ensemble, from, to, notificationOf(fromDraft(peerOf(draft, from).election))),
  }),
]

/** Whether no voter can end its election or learn anything from another one, so that only a timeout changes the votes. */
export function isElectionStalled(state: ZooKeeperView, ensemble: EnsembleSetup): boolean {
  const voters = upTo(ensemble.servers)
  if (voters.some((id) => isDecided(state, id) || hasUncountedQuorum(state, ensemble, id))) return false
  const hasNews = (from: number, to: number): boolean =>
    arriving(state, ensemble, from, to) !== undefined || isResendUseful(state, ensemble, { from, to })
  return !voters.some((from) => voters.some((to) => from !== to && hasNews(from, to)))
}

/** Whether a looking voter has a quorum for its vote, but has not noticed. */
function hasUncountedQuorum(state: ZooKeeperView, ensemble: EnsembleSetup, id: number): boolean {
  const election = electionOf(state, id)
  if (election === undefined || election.isDecided || !isVoter(ensemble, id)) return false
  return mayDecide(electorAt(state, ensemble, id), election)
}

/** Every pair of servers between which a notification can travel. */
const routes = (ensemble: EnsembleSetup): readonly Route[] =>
  peerIds(ensemble).flatMap((from) =>
    peerIds(ensemble)
      .filter((to) => to !== from)
      .map((to) => ({ from, to })),
  )

const isInReach = (state: ZooKeeperView, ensemble: EnsembleSetup, from: number, to: number): boolean =>
  state.servers[to]?.up === true && carriesVotes(state, ensemble, from, to)

const peekNotification = ({ electionChannels }: ZooKeeperView, from: number, to: number): Notification | undefined =>
  electionChannels[linkName(serverProcess(from), serverProcess(to))]?.[0]

/** The next notification from one server to another, if the receiver is up and connected. */
function arriving(state: ZooKeeperView, ensemble: EnsembleSetup, from: number, to: number): Notification | undefined {
  const notification = peekNotification(state, from, to)
  return notification !== undefined && isInReach(state, ensemble, from, to) ? notification : undefined
}

/** The election of a server that is up and looking, or undefined. */
function electionOf({ servers, peers }: ZooKeeperView, id: number): Election | undefined {
  const peer: Peer | undefined = peers[id]
  return peer?.state === "looking" && servers[id]?.up === true ? peer.election : undefined
}

const isDecided = (state: ZooKeeperView, id: number): boolean => electionOf(state, id)?.isDecided === true

/**
 * Whether a better vote is on its way to a server, or a looking server in reach has one. The server waits for it: the
 * wait is long enough as long as nothing is slow. Ending the election earlier costs one of the `timeouts`.
 */
function awaitsBetter(state: ZooKeeperView, ensemble: EnsembleSetup, id: number): boolean {
  const elector = electorAt(state, ensemble, id)
  const vote = electionOf(state, id)?.vote ?? null
  return upTo(ensemble.servers).some((other) => {
    if (other === id || !state.servers[other]?.up || !carriesVotes(state, ensemble, other, id)) return false
    const votes = [electionOf(state, other)?.vote, peekNotification(state, other, id)?.vote]
    return votes.some((one) => one != null && isBetter(elector, one, vote))
  })
}

function conclude(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const { vote, round } = fromDraft(peerOf(draft, id).election)
  invariant(vote, "an election that ends has a vote")
  endElection(draft, ensemble, id, { vote, round })
  leadIfElected(draft, ensemble, id)
}

function leadIfElected(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  if (peerOf(draft, id).state === "leading") beginLeading(draft, ensemble, id)
}

/**
 * Whether it matters that a looking server sends its vote to another one again, as all do after a silence. It matters
 * if the receiver has not counted the vote, or would reply with something new. All other repetitions change nothing and
 * are left out, so that a waiting ensemble is at rest.
 */
function isResendUseful(state: ZooKeeperView, ensemble: EnsembleSetup, { from, to }: Route): boolean {
  const election = electionOf(state, from)
  if (election === undefined || !isInReach(state, ensemble, from, to)) return false
  if (peekNotification(state, from, to) !== undefined || peekNotification(state, to, from) !== undefined) return false
  const proposal = notificationOf(election)
  const receiver: Peer | undefined = state.peers[to]
  if (receiver === undefined) return false
  if (receiver.state === "looking" && isNew(state, ensemble, to, receiver.election, from, proposal)) return true
  const reply = replyTo(ensemble, receiver.state, receiver.election, from, proposal)
  return reply !== null && isNew(state, ensemble, from, election, to, reply)
}

/** Whether a notification changes anything for a looking server. */
function isNew(
  state: ZooKeeperView,
  ensemble: EnsembleSetup,
  id: number,
  election: Election,
  from: number,
  notification: Notification,
): boolean {
  const outcome = processNotification(electorAt(state, ensemble, id), election, from, notification)
  return outcome.found !== null || !sameData(outcome.election, election)
}
