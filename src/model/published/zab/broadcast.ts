import type { Action } from "../../../engine/model.ts"
import { counterOf, epochOf, type Zxid, zxid } from "../../zookeeper/data/zxid.ts"
import type { ZabConfig } from "./config.ts"
import { defineServerAction, followerProcesses, leaderProcesses } from "./define-actions.ts"
import { broadcast, discard, send } from "./messages.ts"
import { logProposals } from "./proposals.ts"
import { connectedOf, quorumSize } from "./quorum.ts"
import { isWithin, recordRequest } from "./recorder.ts"
import { serverIn, type ZabDraft, type ZabServer, type ZabServerId, type ZabState, type ZabTxn } from "./state.ts"
import { isIndexOf, lastAckIndex, lastZxid, withAck, zxidToIndex } from "./txns.ts"

/**
 * Phase 3: a leader accepts requests, proposes them and commits them.
 *
 * This ports the TLA+ specification of Zab. A server's `history` is its transaction log, in which positions start at 1,
 * and a transaction's `ackSid` lists the servers that have it. `ackeRecv` holds the followers that have sent ACKEPOCH,
 * and `ackldRecv` those that have acknowledged NEWLEADER. `sendCounter` counts the proposals of this epoch. A case that
 * the specification considers impossible sets a flag in `violatedInvariants`, which a property checks.
 */
export function broadcastActions(config: ZabConfig): readonly Action<ZabState>[] {
  const request = defineServerAction(config, "LeaderProcessRequest", {
    kind: "workload",
    cites: ["published.zab-leader-process-request"],
    guard: (state, { server }) =>
      isBroadcasting(serverIn(state, server)) && isWithin(state, "nTransaction", config.maxTransactions),
    effect(draft, { server }) {
      const { history, currentEpoch: epoch } = serverIn(draft, server)
      const next = nextZxid(lastZxid(history as readonly ZabTxn[]), epoch)
      history.push({ zxid: next, value: draft.recorder.nClientRequest, ackSid: [server], epoch })
      recordRequest(draft)
    },
  })

  const propose = defineServerAction(config, "LeaderBroadcastPROPOSE", {
    kind: "protocol",
    cites: ["published.zab-leader-broadcast-propose"],
    guard: (state, { server }) => {
      const leader = serverIn(state, server)
      return isBroadcasting(leader) && toPropose(leader) !== undefined
    },
    effect(draft, { server }) {
      const leader = serverIn(draft, server)
      const txn = toPropose(leader as ZabServer)
      if (txn === undefined) return
      leader.sendCounter += 1
      const { zxid: mzxid, value: mdata } = txn
      const to = config.proposeTo === "newLeaderSent" ? leader.ackeRecv : leader.ackldRecv
      broadcast(draft, server, connectedOf(to), { mtype: "PROPOSE", mzxid, mdata })
      logProposals(draft, server, [{ epoch: leader.currentEpoch, zxid: mzxid, data: mdata }])
    },
  })

  const accept = followerProcesses(config, {
    type: "PROPOSE",
    cites: ["published.zab-follower-process-propose", "published.zab-next-zxid"],
    process(draft, { server, other }, { mzxid, mdata }) {
      const { history, currentEpoch: epoch } = serverIn(draft, server)
      discard(draft, other, server)
      const exists = isIndexOf(history as readonly ZabTxn[], zxidToIndex(history as readonly ZabTxn[], mzxid))
      const isNext = isNextZxid(lastZxid(history as readonly ZabTxn[]), mzxid)
      if (isNext || (config.proposeGaps === "accepted" && !exists)) {
        history.push({ zxid: mzxid, value: mdata, ackSid: [], epoch })
        send(draft, server, other, { mtype: "ACK", mzxid })
      } else if (!exists || config.redundantPropose === "error") draft.violatedInvariants.proposalInconsistent = true
    },
  })

  const ack = leaderProcesses(config, {
    type: "ACK",
    cites: ["published.zab-leader-process-ack", "published.zab-leader-commit", "published.zab-quorum"],
    process(draft, { server, other }, { mzxid }) {
      const leader = serverIn(draft, server)
      const history = leader.history as readonly ZabTxn[]
      const index = zxidToIndex(history, mzxid)
      const last = lastAckIndex(history, other)
      discard(draft, other, server)
      if (!isIndexOf(history, index) || (last !== -1 && last + 1 !== index)) {
        draft.violatedInvariants.ackInconsistent = true
        return
      }
      const txn = withAck(history[index - 1] as ZabTxn, other)
      leader.history = history.with(index - 1, txn) as never
      const { lastCommitted } = leader
      const isOutstanding = lastCommitted.index < history.length && mzxid > lastCommitted.zxid
      if (isOutstanding && lastCommitted.index >= index - 1 && txn.ackSid.length >= quorumSize(config))
        commit(draft, server, index, mzxid)
    },
  })

  const delivers = followerProcesses(config, {
    type: "COMMIT",
    cites: ["published.zab-follower-process-commit"],
    process(draft, { server, other }, { mzxid }) {
      const follower = serverIn(draft, server)
      const { index } = follower.lastCommitted
      const next = follower.history[index]
      discard(draft, other, server)
      if (next === undefined) return
      if (next.zxid === mzxid) follower.lastCommitted = { index: index + 1, zxid: mzxid }
      else draft.violatedInvariants.commitInconsistent = true
    },
  })

  return [request, propose, accept, ack, delivers]
}

const isBroadcasting = ({ state, zabState }: Pick<ZabServer, "state" | "zabState">): boolean =>
  state === "LEADING" && zabState === "BROADCAST"

const nextZxid = (last: Zxid, epoch: number): Zxid => (epochOf(last) === epoch ? last + 1 : zxid(epoch, 1))

/** The next transaction of its epoch that a leader has not broadcast yet. */
function toPropose({ history, currentEpoch, sendCounter }: ZabServer): ZabTxn | undefined {
  const last = lastZxid(history)
  if (epochOf(last) !== currentEpoch || sendCounter >= counterOf(last)) return undefined
  return history[zxidToIndex(history, zxid(currentEpoch, sendCounter + 1)) - 1]
}

/** Whether a transaction comes right after another one: the next of the same epoch, or the first of a later one. */
const isNextZxid = (last: Zxid, next: Zxid): boolean =>
  counterOf(next) === 1 ? epochOf(last) < epochOf(next) : counterOf(next) > 1 && last + 1 === next

/**
 * A leader delivers a transaction that a quorum has, and sends COMMIT to the learners that have acknowledged NEWLEADER.
 */
function commit(draft: ZabDraft, server: ZabServerId, index: number, mzxid: Zxid): void {
  const leader = serverIn(draft, server)
  if (leader.lastCommitted.index + 1 !== index) draft.violatedInvariants.commitInconsistent = true
  leader.lastCommitted = { index, zxid: mzxid }
  broadcast(draft, server, connectedOf(leader.ackldRecv), { mtype: "COMMIT", mzxid })
}
