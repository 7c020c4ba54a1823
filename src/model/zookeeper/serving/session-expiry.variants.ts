import { type Action, action } from "../../../engine/model.ts"
import { invariant } from "../../../support/errors.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import type { SessionId, ZooKeeperState, ZooKeeperView } from "../state.ts"
import { endSession, newestTreeOf, writableLeader } from "./leader-writes.ts"

/** A wrong leader deletes the ephemeral nodes of an ended session in a transaction of their own. */
export const lateRemovalOfEphemerals = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] =>
  ensemble.behaviour.sessionEnd === "removesEphemeralsLater" ? [removeEphemerals(ensemble)] : []

/** Ends the session a second time, under the right rule, by which the transaction deletes its nodes. */
const removeEphemerals = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, Record<string, never>>("RemoveEphemerals", {
    kind: "protocol",
    cites: ["zookeeper.ephemeral", "zookeeper.close-session"],
    choices: [{}],
    guard: (state) => {
      const leader = writableLeader(state, ensemble)
      return leader !== null && endedSessionWithNodes(state, leader) !== null
    },
    effect: (draft) => {
      const leader = writableLeader(draft, ensemble)
      const session = leader === null ? null : endedSessionWithNodes(draft, leader)
      invariant(leader !== null && session !== null, "no nodes of a session that has ended")
      endSession(
        draft,
        { ...ensemble, behaviour: { ...ensemble.behaviour, sessionEnd: "removesEphemerals" } },
        leader,
        session,
      )
    },
  })

/** An ended session whose ephemeral nodes still exist, or null. */
function endedSessionWithNodes(state: ZooKeeperView, leaderId: number): SessionId | null {
  const tree = newestTreeOf(state, leaderId)
  for (const path in tree.nodes) {
    const owner = tree.nodes[path]?.ephemeralOwner ?? null
    if (owner !== null && tree.sessions[owner] === undefined) return owner
  }
  return null
}
