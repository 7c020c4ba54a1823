import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import type { ZooKeeperDraft } from "../state.ts"
import { peerOf } from "./peers.ts"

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
