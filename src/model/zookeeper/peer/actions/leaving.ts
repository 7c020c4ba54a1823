/**
 * When a ZooKeeper server gives up its leader, or its leadership. The model has no clock, so a timeout that must happen
 * is computed from the state: a learner leaves if it can no longer expect anything from its leader, and a leader steps
 * down if it can no longer expect a quorum. A learner that leaves a healthy leader is a fault, which spends the budget
 * `timeouts`. A learner is a follower or an observer.
 */
import { type Action, action } from "../../../../engine/model.ts"
import { connected } from "../../../network/channels.ts"
import { type EnsembleSetup, getVoters } from "../../ensemble.ts"
import { keepsQuorum, quorumSize, replacesZabQuorum } from "../../quorums.ts"
import { serverProcess, type ZooKeeperDraft, type ZooKeeperState, type ZooKeeperView } from "../../state.ts"
import { hang, returnToLooking } from "../lifecycle.ts"
import { isOutOfZxids } from "../next-proposal.ts"
import { usesNotifications } from "../notifications.ts"
import { isPreparing, isQuorum, peerIds, peerOf } from "../peers.ts"
import type { Election } from "../state.ts"
import { isElectionStalled } from "./election.ts"
import { eachLeader, eachPeer } from "./participants.ts"

/**
 * Servers notice that they have lost their leader or their quorum, or give up too early. A learner cannot leave while
 * it `isPreparing`, which means that it is between the steps with which it handles NEWLEADER. A leader of an older
 * release can be `hung`: it handles nothing, and is either deadlocked or still pings its learners.
 */
export const leavingActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  action<ZooKeeperState, { server: number }>("LearnerLeaves", {
    kind: "protocol",
    cites: [
      "zookeeper.follower-loses-leader",
      "zookeeper.looking-database",
      "zookeeper.looking-log-thread",
      "zookeeper.looking-commit-thread",
      "zookeeper.incomplete-snapshot",
      "zookeeper.incomplete-truncation",
    ],
    choices: eachPeer(ensemble),
    guard: (state, { server }) =>
      !isPreparing(state.peers[server]) &&
      (hasLostLeader(state, ensemble, server) || waitsInVain(state, ensemble, server)),
    effect: (draft, { server }) => returnToLooking(draft, ensemble, server),
  }),
  action<ZooKeeperState, { server: number }>("LearnerTimesOut", {
    kind: "fault",
    spends: "timeouts",
    cites: ["zookeeper.follower-loses-leader"],
    choices: eachPeer(ensemble),
    guard: (state, { server }) =>
      state.peers[server]?.leader != null &&
      !isPreparing(state.peers[server]) &&
      !hasLostLeader(state, ensemble, server),
    effect: (draft, { server }) => returnToLooking(draft, ensemble, server),
  }),
  action<ZooKeeperState, { leader: number }>("LeaderStepsDown", {
    kind: "protocol",
    cites: [
      "zookeeper.leader-loses-quorum",
      "zookeeper.zxid-rollover",
      "zookeeper.leader-shutdown",
      "zookeeper.failed-leader",
    ],
    choices: eachLeader(ensemble),
    guard: (state, { leader }) => {
      const peer = state.peers[leader]
      if (peer?.state !== "leading" || peer.hung === "deadlocked") return false
      if (peer.phase === "broadcast" && isOutOfZxids(peer.lastProposed, ensemble.behaviour)) return true
      return !isSupported(state, ensemble, leader)
    },
    effect: (draft, { leader }) => stepDown(draft, ensemble, leader),
  }),
]

/** A leader stops leading and looks for another one. */
function stepDown(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): void {
  if (deadlocksInShutdown(draft, ensemble, leader)) hang(draft, leader, "deadlocked")
  else returnToLooking(draft, ensemble, leader)
}

/**
 * Whether a learner has lost its leader: the connection is lost or cut, or the leader no longer leads. It keeps waiting
 * for a server that is about to lead in the same round, and stays with a hung leader that still pings it.
 */
function hasLostLeader({ peers, servers, links }: ZooKeeperView, ensemble: EnsembleSetup, id: number): boolean {
  const peer = peers[id]
  const leader = peer?.leader ?? null
  if (peer === undefined || leader === null) return false
  if (peer.connection === "lost" || !servers[leader]?.up) return true
  if (!connected(links, serverProcess(id), serverProcess(leader))) return true
  const to = peers[leader]
  if (to?.hung !== undefined) return to.hung === "deadlocked" || peer.phase !== "broadcast"
  return (
    to?.state === "following" ||
    to?.state === "observing" ||
    (to?.state === "looking" && !isComingTo(to.election, ensemble, leader, peer.election))
  )
}

/** Whether a learner's leader is still looking, in an election that cannot end. The learner's attempts to connect run out. */
function waitsInVain(state: ZooKeeperView, ensemble: EnsembleSetup, id: number): boolean {
  if (!usesNotifications(ensemble)) return false
  const leader = state.peers[id]?.leader ?? null
  return leader !== null && state.peers[leader]?.state === "looking" && isElectionStalled(state, ensemble)
}

/** Whether a looking server is about to find this leader, in the round in which the other server found it. */
const isComingTo = ({ vote, round }: Election, ensemble: EnsembleSetup, leader: number, found: Election): boolean =>
  vote?.leader === leader && (!usesNotifications(ensemble) || round === found.round)

/** Whether a leader has a quorum behind it. */
function isSupported(state: ZooKeeperView, ensemble: EnsembleSetup, leader: number): boolean {
  const isSupporter = (id: number) => id === leader || supports(state, ensemble, id, leader)
  if (state.peers[leader]?.phase !== "broadcast") return isQuorum(ensemble, "electionQuorum", leader, isSupporter)
  // Older leaders count their observers too, as the last line does. If there are no observers, a user's quorum rule still
  // decides.
  const isByRule = replacesZabQuorum(ensemble.replacedRules) && ensemble.behaviour.observers === 0
  if (isByRule || !countsObservers(ensemble)) return keepsQuorum(ensemble, getVoters(ensemble), leader, isSupporter)
  return peerIds(ensemble).filter(isSupporter).length >= quorumSize(ensemble.behaviour.electionQuorum, ensemble.servers)
}

/**
 * Whether a leader can still expect from a follower what it needs from a quorum in its current phase. A follower that
 * accepted the epoch earlier does not count towards its quorum, and neither does one whose first acknowledgement was
 * not for NEWLEADER. Without enough others the leader waits in vain until `initLimit`.
 */
function supports(state: ZooKeeperView, ensemble: EnsembleSetup, id: number, leader: number): boolean {
  if (!follows(state, id, leader)) return usesNotifications(ensemble) && votesFor(state, ensemble, id, leader)
  const peer = state.peers[leader]
  // The leader's record of this follower. Its phase is `promised` after ACKEPOCH and `synchronised` after the first
  // ACK. `hasPromised` and `hasAcknowledged` say whether those packets counted towards the quorum.
  const handler = peer?.learners[id]
  if (peer?.phase === "synchronisation") return handler?.phase !== "synchronised" || handler.hasAcknowledged
  if (peer?.phase !== "discovery" || peer.proposedEpoch === null) return true
  if (handler === undefined) return (state.servers[id]?.acceptedEpoch ?? 0) < peer.proposedEpoch
  return handler.phase !== "promised" || handler.hasPromised
}

/** Whether a server has found this leader and can reach it. It may not have connected yet. */
function follows({ peers, servers, links }: ZooKeeperView, id: number, leader: number): boolean {
  const peer = peers[id]
  if (peer?.leader !== leader || peer.connection === "lost" || !servers[id]?.up) return false
  return connected(links, serverProcess(id), serverProcess(leader))
}

/** Whether a looking server votes for this leader in the leader's own round, so that it will follow. */
function votesFor(state: ZooKeeperView, ensemble: EnsembleSetup, id: number, leader: number): boolean {
  const { peers, servers, links } = state
  const peer = peers[id]
  const found = peers[leader]?.election
  if (peer?.state !== "looking" || !servers[id]?.up || found === undefined) return false
  // Among this server's votes, the leader's reply has replaced the leader's earlier vote. The reply names a later epoch, so it
  // does not count as the same vote. Without other votes, the server's election never ends.
  if (peer.election.received[leader]?.state === "leading" && !peer.election.isDecided) return false
  if (!isComingTo(peer.election, ensemble, leader, found)) return false
  return connected(links, serverProcess(id), serverProcess(leader)) && !isElectionStalled(state, ensemble)
}

/** A leader without a quorum held a lock that its log thread needed to finish its work (ZOOKEEPER-2380). */
function deadlocksInShutdown(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): boolean {
  const { phase, logQueue } = peerOf(draft, leader)
  const isLogging = phase === "broadcast" && logQueue.length > 0
  return isLogging && ensemble.behaviour.leaderShutdown === "withLock" && !isSupported(draft, ensemble, leader)
}

/** A serving leader counted its observers towards its quorum. */
const countsObservers = ({ behaviour }: EnsembleSetup): boolean => behaviour.leaderSupport === "learners"
