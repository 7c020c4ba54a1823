import { type Action, action } from "../../../../engine/model.ts"
import { fromDraft } from "../../data/tree.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import { serverOf } from "../../servers.ts"
import type { ZooKeeperState } from "../../state.ts"
import { applyNext } from "../broadcast.ts"
import { beginSnapshot } from "../fuzzy-snapshots.ts"
import { failToLog, failToTruncate } from "../lifecycle.ts"
import { peerOf } from "../peers.ts"
import { canBeginSnapshot } from "./disk.ts"
import { nextFromLeader } from "./packets.ts"
import { eachPeer } from "./participants.ts"

/**
 * What goes wrong when a server writes to its disk. `logQueue` has the transactions that a server is about to log, and
 * `commitQueue` those that it is about to apply.
 */
export function diskErrorActions(ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] {
  const missesSessions = ensemble.clients.length > 0 && ensemble.behaviour.sessionProgress === "zxidFirst"
  return [failsToLog(ensemble), failsToTruncate(ensemble), ...(missesSessions ? [snapshotsOldSessions(ensemble)] : [])]
}

/** A server fails to write to its log. */
const failsToLog = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number }>("FailToLog", {
    kind: "fault",
    spends: "diskErrors",
    cites: ["zookeeper.disk-errors"],
    choices: ensemble.behaviour.grain === "server" ? eachPeer(ensemble) : [],
    guard: (state, { server }) => (state.peers[server]?.logQueue.length ?? 0) > 0,
    effect: (draft, { server }) => failToLog(draft, ensemble, server),
  })

/** A learner receives TRUNC and cannot do it. */
const failsToTruncate = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number }>("FailToTruncate", {
    kind: "fault",
    spends: "truncationErrors",
    cites: ["zookeeper.failed-truncation"],
    choices: ensemble.behaviour.grain === "server" ? eachPeer(ensemble) : [],
    guard: (state, { server }) => nextFromLeader(state, server)?.kind === "TRUNC",
    effect: (draft, { server }) => failToTruncate(draft, ensemble, server),
  })

/**
 * A learner's snapshot claims the transaction that starts or ends a session, and has the sessions from before it. The empty list
 * for `beginSnapshot` says that no node is written yet.
 */
const snapshotsOldSessions = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number }>("BeginSnapshotBeforeSessions", {
    kind: "workload",
    spends: "snapshots",
    cites: ["zookeeper.session-progress"],
    choices: ensemble.behaviour.grain === "server" ? eachPeer(ensemble) : [],
    guard: (state, { server }) =>
      canBeginSnapshot(state, server) &&
      state.servers[server]?.role === "following" &&
      state.peers[server]?.commitQueue[0]?.session != null,
    effect: (draft, { server }) => {
      // The snapshot in progress (`serialisation`) gets the zxid from after the transaction and the sessions from
      // before.
      const { sessions } = fromDraft(serverOf(draft, server).tree)
      applyNext(draft, ensemble.behaviour, server)
      beginSnapshot(draft, server, [])
      const { serialisation } = peerOf(draft, server)
      if (serialisation !== null) serialisation.sessions = sessions
    },
  })
