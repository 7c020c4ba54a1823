import { castDraft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import { invariant } from "../../../../support/errors.ts"
import type { ZooKeeperBehaviour } from "../../behaviour/index.ts"
import { sharedPath } from "../../data/paths.ts"
import { applyTxn, fromDraft } from "../../data/tree.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import { serverOf } from "../../servers.ts"
import type { ZkTxn, ZooKeeperState } from "../../state.ts"
import { applyNext } from "../broadcast.ts"
import { returnToLooking } from "../lifecycle.ts"
import { peerOf, withoutRequestResult } from "../peers.ts"
import { eachPeer } from "./participants.ts"

/**
 * A commit thread stalls just before it sets a node's data, and outlives the role of its server. The first action takes
 * the next transaction of a learner's `commitQueue` into `stalledCommit`, and lets the learner look for a leader. The
 * second applies that transaction at any later time, when it can overwrite newer data.
 */
export function stalledCommitActions(ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] {
  const choices = ensemble.behaviour.grain === "server" ? eachPeer(ensemble) : []
  const cites = ["zookeeper.looking-commit-thread"]
  return [
    action<ZooKeeperState, { server: number }>("LeaveWithStalledCommit", {
      kind: "fault",
      spends: "stalledCommits",
      cites,
      choices,
      guard: (state, { server }) => {
        const peer = state.peers[server]
        return peer?.leader != null && peer.stalledCommit === undefined && setsData(peer.commitQueue[0])
      },
      effect: (draft, { server }) => {
        const peer = peerOf(draft, server)
        const txn: ZkTxn | undefined = fromDraft(peer.commitQueue[0])
        invariant(txn, "there is a write to apply")
        if (awaitsCommitThread(ensemble.behaviour)) applyNext(draft, ensemble.behaviour, server)
        else peer.stalledCommit = castDraft(withoutRequestResult(txn))
        returnToLooking(draft, ensemble, server)
      },
    }),
    action<ZooKeeperState, { server: number }>("ApplyStalledCommit", {
      kind: "protocol",
      cites,
      choices,
      guard: (state, { server }) => state.peers[server]?.stalledCommit !== undefined,
      effect: (draft, { server: id }) => {
        const server = serverOf(draft, id)
        const peer = peerOf(draft, id)
        const txn: ZkTxn | undefined = fromDraft(peer.stalledCommit)
        invariant(txn, "a write has stalled")
        server.tree = castDraft(applyTxn(fromDraft(server.tree), txn))
        server.lastProcessed = Math.max(server.lastProcessed, txn.zxid)
        delete peer.stalledCommit
      },
    }),
  ]
}

/** The shared node is never deleted and has no children, so a transaction that changes only this node sets its data. */
const setsData = (txn: ZkTxn | undefined): boolean => Object.keys(txn?.changes ?? {}).join() === sharedPath

/** A fix that no release has: a learner waits for its stalled commit thread. */
const awaitsCommitThread = ({ lookingCommitThread }: ZooKeeperBehaviour): boolean => lookingCommitThread === "awaited"
