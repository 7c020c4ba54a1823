import type { Action } from "../../../engine/model.ts"
import type { ZabConfig } from "./config.ts"
import { followerProcesses, leaderProcesses } from "./define-actions.ts"
import { broadcast, discard, send, type ZabMessageOf } from "./messages.ts"
import { logProposals } from "./proposals.ts"
import { connectedOf, isFormed, sidsOf } from "./quorum.ts"
import { loseLearner } from "./roles.ts"
import { serverIn, type ZabDraft, type ZabServer, type ZabServerId, type ZabState, type ZabTxn } from "./state.ts"
import { acknowledgeUpTo, isIndexOf, lastZxid, ownedBy, zxidToIndex } from "./txns.ts"

/**
 * Phase 2: a leader takes over the most recent history of a quorum, and its followers take it over from the leader.
 *
 * This ports the TLA+ specification of Zab, in which a server's `history` is its transaction log. ACKLD acknowledges
 * NEWLEADER, and COMMITLD commits its history. The leader collects ACKEPOCH in `ackeRecv` and ACKLD in `ackldRecv`.
 * Such a set "is formed" when it has a quorum, so `wasFormed` means that the sender joins late and is served alone. A
 * case that the specification considers impossible sets a flag in `violatedInvariants`, which a property checks.
 */
export function synchronisationActions(config: ZabConfig): readonly Action<ZabState>[] {
  const ackEpoch = leaderProcesses(config, {
    type: "ACKEPOCH",
    cites: ["published.zab-leader-process-ackepoch", "published.zab-initial-history", "published.zab-quorum"],
    process(draft, { server, other }, { mepoch, mhistory }) {
      const leader = serverIn(draft, server)
      const wasFormed = isFormed(leader.ackeRecv, config)
      if (!wasFormed && leader.zabState !== "DISCOVERY") draft.violatedInvariants.stateInconsistent = true
      leader.ackeRecv[other] = {
        connected: true,
        peerLastEpoch: mepoch,
        peerHistory: [...mhistory] as ZabTxn[] as never,
      }
      discard(draft, other, server)
      if (wasFormed) return sendNewLeader(draft, server, [other])
      if (!isFormed(leader.ackeRecv, config)) return
      leader.currentEpoch = leader.acceptedEpoch
      noteLeader(draft, server, leader.currentEpoch)
      leader.history = ownedBy(initialHistory(leader, config), server) as never
      leader.zabState = "SYNCHRONIZATION"
      sendNewLeader(draft, server, connectedOf(leader.ackeRecv))
    },
  })

  const newLeader = followerProcesses(config, {
    type: "NEWLEADER",
    cites: ["published.zab-follower-process-newleader"],
    process(draft, { server, other }, message) {
      const follower = serverIn(draft, server)
      if (follower.acceptedEpoch !== message.mepoch) return loseLearner(draft, other, server)
      if (follower.zabState !== "SYNCHRONIZATION") draft.violatedInvariants.stateInconsistent = true
      follower.currentEpoch = follower.acceptedEpoch
      follower.history = adoptHistory(follower.history as readonly ZabTxn[], message, config) as never
      discard(draft, other, server)
      send(draft, server, other, { mtype: "ACKLD", mzxid: lastZxid(message.mhistory) })
    },
  })

  const ackLd = leaderProcesses(config, {
    type: "ACKLD",
    cites: ["published.zab-leader-process-ackld", "published.zab-leader-delivers", "published.zab-quorum"],
    process(draft, { server, other }, { mzxid }) {
      const leader = serverIn(draft, server)
      const wasFormed = isFormed(leader.ackldRecv, config)
      if (leader.zabState !== (wasFormed ? "BROADCAST" : "SYNCHRONIZATION"))
        draft.violatedInvariants.stateInconsistent = true
      leader.ackldRecv[other] = { connected: true }
      leader.history = acknowledgeUpTo(leader.history as readonly ZabTxn[], other, mzxid) as never
      discard(draft, other, server)
      if (wasFormed) {
        const upTo = config.commitLdZxid === "lastCommitted" ? leader.lastCommitted.zxid : mzxid
        send(draft, server, other, { mtype: "COMMITLD", mzxid: upTo })
        return
      }
      if (!isFormed(leader.ackldRecv, config)) return
      const zxid = lastZxid(leader.history as readonly ZabTxn[])
      if (config.leaderDelivers === "beforeBroadcast") leader.lastCommitted = { index: leader.history.length, zxid }
      leader.zabState = "BROADCAST"
      broadcast(draft, server, connectedOf(leader.ackldRecv), { mtype: "COMMITLD", mzxid: zxid })
    },
  })

  const commitLd = followerProcesses(config, {
    type: "COMMITLD",
    cites: ["published.zab-follower-process-commitld"],
    process(draft, { server, other }, { mzxid }) {
      const follower = serverIn(draft, server)
      const history = follower.history as readonly ZabTxn[]
      const index = zxidToIndex(history, mzxid)
      if (index !== 0 && !isIndexOf(history, index)) draft.violatedInvariants.proposalInconsistent = true
      follower.lastCommitted =
        config.tail === "dropped" ? { index, zxid: mzxid } : { index: history.length, zxid: lastZxid(history) }
      follower.zabState = "BROADCAST"
      discard(draft, other, server)
    },
  })

  return [ackEpoch, newLeader, ackLd, commitLd]
}

/** Sends a leader's whole history. */
function sendNewLeader(draft: ZabDraft, server: ZabServerId, to: readonly ZabServerId[]): void {
  const { acceptedEpoch, history } = serverIn(draft, server)
  const mhistory = [...history] as ZabTxn[]
  broadcast(draft, server, to, { mtype: "NEWLEADER", mepoch: acceptedEpoch, mhistory })
  logProposals(
    draft,
    server,
    mhistory.map(({ zxid, value }) => ({ epoch: acceptedEpoch, zxid, data: value })),
  )
}

function noteLeader({ epochLeader }: ZabDraft, server: ZabServerId, epoch: number): void {
  const known = epochLeader[epoch] ?? []
  if (!known.includes(server)) epochLeader[epoch] = [...known, server].sort((a, b) => a - b)
}

/** A follower's new history; see `tail` in the configuration. */
function adoptHistory(own: readonly ZabTxn[], { mhistory }: ZabMessageOf<"NEWLEADER">, { tail }: ZabConfig): ZabTxn[] {
  if (tail === "dropped") return [...mhistory]
  return [...mhistory, ...own.filter(({ zxid }) => mhistory.every((txn) => txn.zxid !== zxid))]
}

/**
 * The history of the server that was in the latest epoch. Of several such servers, the one with the latest transaction
 * counts. If there are still several, their histories are equal unless a choice is wrong. The specification leaves open
 * which one is taken; here the result does not depend on server ids.
 */
function initialHistory(
  { ackeRecv, history }: Pick<ZabServer, "ackeRecv" | "history">,
  { initialHistory }: Pick<ZabConfig, "initialHistory">,
): readonly ZabTxn[] {
  if (initialHistory === "own") return history
  const all = sidsOf(ackeRecv).map((sid) => ackeRecv[sid] as ZabServer["ackeRecv"][ZabServerId])
  return all.reduce((best, one) => (isMoreRecent(one, best) ? one : best)).peerHistory
}

type Summary = ZabServer["ackeRecv"][ZabServerId]

/** Compares by epoch, and then by last zxid. The text of the histories breaks a tie, so that server ids do not. */
function isMoreRecent(one: Summary, other: Summary): boolean {
  const difference = one.peerLastEpoch - other.peerLastEpoch || lastZxid(one.peerHistory) - lastZxid(other.peerHistory)
  return difference === 0 ? valuesOf(one) > valuesOf(other) : difference > 0
}

const valuesOf = ({ peerHistory }: Summary): string => peerHistory.map(({ zxid, value }) => `${zxid} ${value}`).join()
