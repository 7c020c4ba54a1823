/**
 * The actions of Zab's broadcast phase. The leader sends PROPOSAL, followers log it and send ACK, and the leader sends
 * COMMIT, or INFORM to observers. With `grain: server`, logging and applying are steps of their own. A learner, which
 * is a follower or an observer, also receives these packets while it synchronises, and handles them differently then.
 * The two `Propose` actions stand for writes of clients outside the model.
 */
import { type Action, action } from "../../../../engine/model.ts"
import { invariant } from "../../../../support/errors.ts"
import { sharedPath } from "../../data/paths.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import type { ZooKeeperState } from "../../state.ts"
import { acknowledge, applyNext, logNext } from "../broadcast.ts"
import { acknowledgeNewLeader } from "../leader-synchronisation.ts"
import { acceptCommit, acceptInform, acceptProposal } from "../learner.ts"
import {
  commitWhileSynchronising,
  informWhileSynchronising,
  proposeWhileSynchronising,
} from "../learner-synchronisation.ts"
import { returnToLooking } from "../lifecycle.ts"
import { canPropose, newestTree } from "../next-proposal.ts"
import { isLeading, peerOf } from "../peers.ts"
import { proposeOperation } from "../prepare-operation.ts"
import { isRefusedByCommittedLog } from "../zxid-gaps.ts"
import { createOperation, type NodeChange } from "./node-changes.ts"
import { leaderHandles, learnerHandles } from "./packets.ts"
import { eachLeader, eachPeer } from "./participants.ts"

/**
 * Proposing, logging, committing and applying transactions. In ApplyCommitted, `isRefused` means that a transaction is missing
 * between the server's committed log and the next one. The server applies the next one all the same, and then looks for a leader.
 */
export const broadcastActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  action<ZooKeeperState, { leader: number }>("ProposeWrite", {
    kind: "workload",
    spends: "transactions",
    cites: ["zookeeper.zxid", "zookeeper.write-majority"],
    choices: eachLeader(ensemble),
    guard: (state, { leader }) => isLeading(state, leader) && canPropose(state, ensemble, leader),
    effect: (draft, { leader }) =>
      proposeOperation(draft, ensemble, leader, { op: "setData", path: sharedPath, data: null, version: -1 }),
  }),
  action<ZooKeeperState, { leader: number; change: NodeChange }>("ProposeNodeChange", {
    kind: "workload",
    spends: "nodeChanges",
    cites: ["zookeeper.create", "zookeeper.sequential", "zookeeper.multi", "zookeeper.multi-rollback"],
    choices: eachLeader(ensemble).flatMap(({ leader }) =>
      (["create", "createBelow", "delete", "multi"] as const).map((change) => ({ leader, change })),
    ),
    guard: (state, { leader, change }) => {
      if (!isLeading(state, leader) || !canPropose(state, ensemble, leader)) return false
      return createOperation(change, newestTree(state, leader)) !== null
    },
    effect: (draft, { leader, change }) => {
      const operation = createOperation(change, newestTree(draft, leader))
      invariant(operation, "there is a node to change")
      proposeOperation(draft, ensemble, leader, operation)
    },
  }),
  action<ZooKeeperState, { server: number }>("LogTransaction", {
    kind: "protocol",
    cites: ["zookeeper.durable-before-ack", "zookeeper.disk-errors"],
    choices: ensemble.behaviour.grain === "server" ? eachPeer(ensemble) : [],
    guard: (state, { server }) => (state.peers[server]?.logQueue.length ?? 0) > 0,
    effect: (draft, { server }) => logNext(draft, ensemble, server),
  }),
  action<ZooKeeperState, { server: number }>("ApplyCommitted", {
    kind: "protocol",
    cites: ["zookeeper.apply", "zookeeper.watch-triggers"],
    choices: ensemble.behaviour.grain === "server" ? eachPeer(ensemble) : [],
    guard: (state, { server }) => (state.peers[server]?.commitQueue.length ?? 0) > 0,
    effect: (draft, { server }) => {
      const { committedLog, commitQueue } = peerOf(draft, server)
      const isRefused = isRefusedByCommittedLog(ensemble.behaviour, committedLog, commitQueue[0]?.zxid ?? 0)
      applyNext(draft, ensemble.behaviour, server)
      if (isRefused) returnToLooking(draft, ensemble, server)
    },
  }),
  learnerHandles(ensemble, "HandleProposal", {
    kinds: ["PROPOSAL"],
    cites: ["zookeeper.write-majority", "zookeeper.synchronising", "zookeeper.zxid-gaps"],
    when: ({ synchronisation, phase }) => synchronisation !== null || phase === "broadcast",
    effect: (draft, { server }, { txn }) => {
      if (peerOf(draft, server).synchronisation === null) acceptProposal(draft, ensemble, server, txn)
      else proposeWhileSynchronising(draft, ensemble, server, txn)
    },
  }),
  learnerHandles(ensemble, "HandleCommit", {
    kinds: ["COMMIT"],
    cites: ["zookeeper.commit-order", "zookeeper.synchronising"],
    when: ({ synchronisation, phase }) => synchronisation !== null || phase === "broadcast",
    effect: (draft, { server }, { zxid }) => {
      if (peerOf(draft, server).synchronisation === null) acceptCommit(draft, ensemble, server, zxid)
      else commitWhileSynchronising(draft, ensemble, server, zxid)
    },
  }),
  learnerHandles(ensemble, "HandleInform", {
    kinds: ["INFORM"],
    cites: ["zookeeper.observers"],
    when: ({ synchronisation, phase }) => synchronisation !== null || phase === "broadcast",
    effect: (draft, { server }, { txn }) => {
      if (peerOf(draft, server).synchronisation === null) acceptInform(draft, ensemble, server, txn)
      else informWhileSynchronising(draft, ensemble, server, txn)
    },
  }),
  leaderHandles(ensemble, "HandleAck", {
    kinds: ["ACK"],
    cites: ["zookeeper.write-majority", "zookeeper.leader-activation", "quorum.majority"],
    phases: ["synchronising", "upToDate"],
    effect: (draft, { leader, learner }, { zxid }) => {
      const isFirst = peerOf(draft, leader).learners[learner]?.phase === "synchronising"
      if (isFirst) acknowledgeNewLeader(draft, ensemble, leader, learner, zxid)
      else acknowledge(draft, ensemble, leader, learner, zxid)
    },
  }),
]
