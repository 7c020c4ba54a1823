import type { Operation, Result } from "../data/operations.ts"
import { closing, prepare } from "../data/prepare.ts"
import type { Ensemble } from "../ensemble.ts"
import { leaderServer } from "../leaders.ts"
import { levelOf } from "../levels.ts"
import type { SessionId, Tree, ZooKeeperDraft, ZooKeeperView } from "../state.ts"

/** The leader with a quorum behind it, if it accepts writes. */
export function writableLeader(state: ZooKeeperView, ensemble: Ensemble): number | null {
  const id = leaderServer(state, ensemble.behaviour.writeQuorum, ensemble.replacedRules)
  return id !== null && levelOf(state, id).canWrite(state, ensemble, id) ? id : null
}

/** The tree that a leader checks its next request against. */
export const newestTreeOf = (state: ZooKeeperView, leaderId: number): Tree =>
  levelOf(state, leaderId).newestTree(state, leaderId)

/** Ends a session through a leader. What happens to its ephemeral nodes is the choice `sessionEnd`. */
export function endSession(draft: ZooKeeperDraft, ensemble: Ensemble, leaderId: number, session: SessionId): void {
  const level = levelOf(draft, leaderId)
  const zxid = level.nextZxid(draft, ensemble, leaderId)
  level.write(draft, ensemble, leaderId, closing(level.newestTree(draft, leaderId), session, zxid, ensemble.behaviour))
}

/** A write without a client's connection. Returns `null`, and changes nothing, if no leader has a quorum. */
export function writeThroughLeader(
  draft: ZooKeeperDraft,
  ensemble: Ensemble,
  session: SessionId | null,
  operation: Operation,
): Result | null {
  const leaderId = writableLeader(draft, ensemble)
  if (leaderId === null) return null
  const level = levelOf(draft, leaderId)
  const zxid = level.nextZxid(draft, ensemble, leaderId)
  const { result, txn } = prepare(level.newestTree(draft, leaderId), session, operation, zxid)
  if (txn !== null) level.write(draft, ensemble, leaderId, txn)
  return result
}
