import { linkName } from "../../network/state.ts"
import { counterOf } from "../data/zxid.ts"
import { holds } from "../servers.ts"
import { serverProcess } from "../state.ts"
import { describeZxids, formatZxid, phraseIf, type ZkStepContext, zxidsOf } from "./format.ts"

/**
 * Describes the step in which a leader decides how to synchronise a learner: the learner's last transaction, and any
 * committed transaction that a DIFF or TRUNC leaves out. A zxid with counter 0 is the start of an epoch and no
 * transaction.
 */
export function describePlan({ before, after, step, serverLabel }: ZkStepContext, id: number): readonly string[] {
  const { leader, learner } = step.choice as { readonly leader: number; readonly learner: number }
  const server = before.servers[id]
  const peer = before.peers[id]
  if (step.action !== "SynchroniseLearner" || leader !== id || !server || !peer) return []
  const last = peer.learners[learner]?.lastZxid ?? 0
  const isForeign =
    counterOf(last) > 0 && !holds(server, last) && !zxidsOf([...peer.committedLog, ...peer.logQueue]).includes(last)
  const isAhead = counterOf(last) > 0 && last > server.lastProcessed
  let remark = ""
  if (isForeign) remark = " (not in its own log)"
  else if (isAhead) remark = " (which it has not applied itself)"
  const packets = after.quorumChannels[linkName(serverProcess(id), serverProcess(learner))] ?? []
  const sent = packets.flatMap((packet) => ("txn" in packet ? [packet.txn.zxid] : []))
  const skipped = before.history.zkCommitted.filter((zxid) => zxid > last && !sent.includes(zxid))
  const isPartial = packets.some(({ kind }) => kind === "DIFF" || kind === "TRUNC")
  return [
    `finds ${serverLabel} ${learner} at ${formatZxid(last)}${remark}`,
    ...describeZxids(isPartial ? skipped : [], (text) => `leaves out the committed ${text}`),
  ]
}

/** Whether a learner has received NEWLEADER, and has more to do before it responds. */
export function describeNewLeader({ after, step }: ZkStepContext, id: number): readonly string[] {
  const isReceiver = step.action === "HandleNewLeader" && (step.choice as { readonly server: number }).server === id
  return phraseIf(isReceiver && (after.peers[id]?.synchronisation?.newLeader?.length ?? 0) > 0, "has not responded yet")
}
