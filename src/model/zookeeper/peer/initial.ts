import { emptyChannels } from "../../network/channels.ts"
import { allLinks } from "../../network/state.ts"
import { upTo } from "../../up-to.ts"
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { counterOf, type Zxid, zxid } from "../data/zxid.ts"
import { firstLeader } from "../groups.ts"
import { serverProcess, type ZkTxn } from "../state.ts"
import type { Notification, QuorumPacket } from "./messages.ts"
import type { LearnerHandler, Peer } from "./state.ts"

/** The peer of a server that has just started. */
export const freshPeer: Peer = {
  state: "looking",
  phase: "election",
  election: { round: 0, vote: null, received: {}, outOfElection: {}, isDecided: false, formerVote: null },
  leader: null,
  connection: "none",
  synchronisation: null,
  learners: {},
  proposedEpoch: null,
  outstanding: [],
  lastProposed: 0,
  lastCommitted: 0,
  logQueue: [],
  pending: [],
  commitQueue: [],
  committedLog: [],
  olderLog: [],
  newerSnapshot: null,
  withoutSnapshot: null,
  serialisation: null,
  partsApplied: 0,
  forgotten: [],
  acceptedOnDisk: null,
  requests: {},
  revalidations: {},
  syncs: [],
  owners: {},
}

const settledHandler: LearnerHandler = {
  phase: "upToDate",
  acceptedEpoch: 0,
  lastZxid: 0,
  hasPromised: true,
  hasAcknowledged: true,
  snapshot: null,
}

/** The transactions that have built the initial tree. Every server has them, so only their zxids matter. */
const listFirstTransactions = (last: Zxid): readonly ZkTxn[] =>
  upTo(counterOf(last)).map((counter) => ({ zxid: zxid(1, counter), changes: {}, session: null }))

/** The peers of an ensemble that has started with empty disks, has committed up to `at` in epoch 1, and has written snapshots. */
function settledPeers(behaviour: ZooKeeperBehaviour, voters: number, at: Zxid): Record<number, Peer> {
  const { observers, grain, commitLogCount } = behaviour
  const leader = firstLeader(behaviour, voters)
  const olderLog = grain === "server" ? listFirstTransactions(at) : []
  const committedLog = olderLog.slice(-commitLogCount)
  const peers: Record<number, Peer> = {}
  const vote = { leader, zxid: 0, epoch: 1 }
  const election = { ...freshPeer.election, round: 1, vote }
  const learners: Peer["learners"] = Object.fromEntries(
    upTo(voters + observers)
      .filter((id) => id !== leader)
      .map((id) => [id, settledHandler]),
  )
  for (const id of upTo(voters + observers)) {
    const settled = { ...freshPeer, phase: "broadcast", election, olderLog, committedLog } as const
    peers[id] =
      id === leader
        ? { ...settled, state: "leading", learners, proposedEpoch: 1, lastProposed: at, lastCommitted: at }
        : { ...settled, state: id > voters ? "observing" : "following", leader, connection: "open" }
  }
  return peers
}

/** The part of the state that only `grain: zab` and `grain: server` use: peers and their channels. */
export const initialPeers = (behaviour: ZooKeeperBehaviour, voters: number, at: Zxid) =>
  behaviour.grain === "atomic"
    ? { peers: {}, quorumChannels: {}, electionChannels: {} }
    : {
        peers: settledPeers(behaviour, voters, at),
        ...peerChannels(voters + behaviour.observers),
      }

function peerChannels(servers: number) {
  const links = allLinks(upTo(servers).map(serverProcess))
  return {
    quorumChannels: emptyChannels<QuorumPacket>(links),
    electionChannels: emptyChannels<Notification>(links),
  }
}
