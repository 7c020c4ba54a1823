import { invariant } from "../../../support/errors.ts"
import { upTo } from "../../up-to.ts"
import { type EnsembleSetup, getVoters } from "../ensemble.ts"
import { hasQuorum, type QuorumKind } from "../quorums.ts"
import type { ZkTxn, ZooKeeperDraft, ZooKeeperView } from "../state.ts"
import type { Peer } from "./state.ts"

/** Every server of an ensemble: the voters, then the observers. */
export const peerIds = ({ servers, behaviour }: EnsembleSetup): readonly number[] => upTo(servers + behaviour.observers)

/** Whether a server has a vote. Observers have the numbers after those of the voters. */
export const isVoter = ({ servers }: EnsembleSetup, id: number): boolean => id <= servers

/** Whether some servers include a quorum: to elect a leader, to accept its epoch, or to commit a transaction. */
export function isQuorum(
  ensemble: EnsembleSetup,
  kind: QuorumKind,
  leader: number,
  isMember: (id: number) => boolean,
): boolean {
  return hasQuorum(ensemble, kind, getVoters(ensemble), leader, isMember)
}

/** A peer, to be changed by an effect. */
export function peerOf(draft: ZooKeeperDraft, id: number) {
  const peer = draft.peers[id]
  invariant(peer, `no peer ${id}`)
  return peer
}

/** A leader's handler of a learner, to be changed by an effect. */
export function handlerOf(draft: ZooKeeperDraft, leader: number, learner: number) {
  const handler = peerOf(draft, leader).learners[learner]
  invariant(handler, `leader ${leader} has no handler of ${learner}`)
  return handler
}

/** Whether a server runs and leads, in any phase, and does not hang. */
export const isLeading = ({ servers, peers }: ZooKeeperView, id: number): boolean =>
  servers[id]?.up === true && peers[id]?.state === "leading" && peers[id].hung === undefined

/** A transaction as it is logged, without the client's request that it answers. */
export function withoutRequestResult(txn: ZkTxn): ZkTxn {
  if (txn.answers === undefined) return txn
  const { answers: _, ...rest } = txn
  return rest
}

/** Records for properties, once, that a server refused to start or received a packet that it should never receive. */
export function recordFault(draft: ZooKeeperDraft, kind: "refusals" | "illegal", server: number, what: string): void {
  const faults = draft.history.quorum[kind]
  if (!faults.some((one) => one.server === server && one.what === what)) faults.push({ server, what })
}

/** Whether a learner is between the steps of NEWLEADER. One thread takes them all, and meanwhile it neither reads nor leaves. */
export const isPreparing = (peer: Peer | undefined): boolean => (peer?.synchronisation?.newLeader?.length ?? 0) > 0
