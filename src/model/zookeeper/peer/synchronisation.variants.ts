/**
 * What older releases did, and what unreleased fixes do, when a leader synchronises a learner. Each rule is off unless
 * the configuration chooses it.
 */
import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { counterOf } from "../data/zxid.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { serverOf } from "../servers.ts"
import type { ZooKeeperDraft } from "../state.ts"
import { passesOverNewerSnapshot } from "./database.ts"
import { peerOf } from "./peers.ts"
import type { SynchronisationPlan } from "./synchronisation-plan.ts"

/** A leader queued NEWLEADER before it took the snapshot, so transactions in the snapshot could follow it. */
export const queuesNewLeaderEarly = ({ behaviour }: EnsembleSetup): boolean =>
  behaviour.newLeaderOrder === "beforeSnapshot"

/** A fix that no release has: a leader's history includes committed transactions that it has not applied yet. */
export const includesUnapplied = ({ behaviour }: EnsembleSetup): boolean => behaviour.truncation === "toCommitted"

/** A fix that no release has: a leader forgets what a follower acknowledged before it connected again. */
export const forgetsAcknowledgements = ({ behaviour }: EnsembleSetup): boolean =>
  behaviour.earlierAcknowledgements === "forgotten"

/** The acknowledgements count again once the follower has received the transactions again. */
export function forgetAcknowledgements(draft: ZooKeeperDraft, leader: number, learner: number): void {
  for (const proposal of peerOf(draft, leader).outstanding)
    if (proposal.acks.includes(learner)) proposal.acks = proposal.acks.filter((id) => id !== learner)
}

/** A learner took the last zxid of a DIFF as its own before it had received any of its transactions. */
export const claimsDifferenceAtOnce = ({ differenceZxid }: ZooKeeperBehaviour): boolean => differenceZxid === "atOnce"

/** A learner left the transactions of its synchronisation out of its committed log: all, or those that it did not log. */
export const forgetsSynchronised = ({ syncedTransactions }: ZooKeeperBehaviour, kept: "inMemory" | "logged"): boolean =>
  syncedTransactions === "notRemembered" || (syncedTransactions === "whenLogged" && kept === "inMemory")

/**
 * A fix that no release has: a learner gets SNAP instead of TRUNC if its snapshot has a transaction after the truncation point,
 * because its log does not reach back further (ZOOKEEPER-4837). A snapshot from the start of an epoch has only committed ones.
 */
export function avoidsTruncatingSnapshot(
  draft: ZooKeeperDraft,
  { behaviour }: EnsembleSetup,
  learner: number,
  { packets: [first] }: SynchronisationPlan,
): boolean {
  if (first?.kind !== "TRUNC") return false
  const { snapshotZxid } = serverOf(draft, learner)
  return snapshotZxid > first.zxid && counterOf(snapshotZxid) !== 0 && passesOverNewerSnapshot(behaviour)
}

/** With that fix, the leader's snapshot also replaces the later part of a learner's log, which TRUNC would have removed. */
export function dropLogAfterSnapshot(draft: ZooKeeperDraft, behaviour: ZooKeeperBehaviour, id: number): void {
  const server = serverOf(draft, id)
  const hasStaleLog = peerOf(draft, id).synchronisation?.mode === "SNAP" && server.log.length > 0
  if (hasStaleLog && passesOverNewerSnapshot(behaviour)) server.log = []
}

/** A fix that no release has: a learner deletes the log that its leader's history has made incomplete (ZOOKEEPER-2846). */
export const dropsOlderLog = ({ logBeforeSync }: ZooKeeperBehaviour): boolean => logBeforeSync === "dropped"
