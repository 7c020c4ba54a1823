/**
 * Actions about the disk of a ZooKeeper server. A snapshot is written in two steps, and the server can apply
 * transactions in between, so the snapshot is fuzzy. The faults are a restart without snapshots, a restart without the
 * snapshot that the leader has sent, and a failed write of the accepted epoch.
 */
import { castDraft } from "immer"
import { type Action, action } from "../../../../engine/model.ts"
import { receive } from "../../../network/channels.ts"
import type { ZooKeeperBehaviour } from "../../behaviour/index.ts"
import { parentPath } from "../../data/paths.ts"
import { emptyTree, fromDraft } from "../../data/tree.ts"
import { counterOf } from "../../data/zxid.ts"
import type { EnsembleSetup } from "../../ensemble.ts"
import { lastLogged, serverOf } from "../../servers.ts"
import {
  serverProcess,
  type ZkServer,
  type ZooKeeperDraft,
  type ZooKeeperState,
  type ZooKeeperView,
} from "../../state.ts"
import { failToWriteEpoch } from "../discovery.ts"
import { beginSnapshot, finishSnapshot } from "../fuzzy-snapshots.ts"
import { start } from "../lifecycle.ts"
import type { QuorumPacket } from "../messages.ts"
import { peerOf } from "../peers.ts"
import type { OlderDisk } from "../state.ts"
import { nextFromLeader } from "./packets.ts"
import { eachPeer } from "./participants.ts"

/** The nodes that are written before the snapshot thread pauses: none, or those that have children. */
const pauses = { atTheBeginning: [], afterTheParents: ["/", parentPath] } as const

type Pause = keyof typeof pauses

/** Snapshots that are written or lost, and epochs that cannot be written. */
export const diskActions = (ensemble: EnsembleSetup): readonly Action<ZooKeeperState>[] => [
  action<ZooKeeperState, { server: number; pause: Pause }>("BeginSnapshot", {
    kind: "workload",
    spends: "snapshots",
    cites: ["zookeeper.fuzzy-snapshots"],
    choices:
      ensemble.behaviour.grain === "server"
        ? eachPeer(ensemble).flatMap(({ server }) =>
            (["atTheBeginning", "afterTheParents"] as const).map((pause) => ({ server, pause })),
          )
        : [],
    guard: (state, { server }) => canBeginSnapshot(state, server),
    effect: (draft, { server, pause }) => beginSnapshot(draft, server, pauses[pause]),
  }),
  action<ZooKeeperState, { server: number }>("FinishSnapshot", {
    kind: "protocol",
    cites: ["zookeeper.fuzzy-snapshots", "zookeeper.multi-progress", "zookeeper.session-progress"],
    choices: ensemble.behaviour.grain === "server" ? eachPeer(ensemble) : [],
    guard: ({ peers, servers }, { server: id }) => {
      const server = servers[id]
      return server !== undefined && (peers[id]?.serialisation ?? null) !== null && hasLogged(server)
    },
    effect: (draft, { server }) => finishSnapshot(draft, ensemble.behaviour, server),
  }),
  action<ZooKeeperState, { server: number }>("RestartServerWithoutSnapshots", {
    kind: "fault",
    spends: "serverSnapshotLosses",
    cites: ["zookeeper.missing-snapshot"],
    choices: startsWithoutSnapshot(ensemble.behaviour) ? eachPeer(ensemble) : [],
    guard: (state, { server }) => state.servers[server]?.up === false,
    effect: (draft, { server: id }) => {
      Object.assign(serverOf(draft, id), castDraft({ snapshot: emptyTree(), snapshotZxid: 0 }))
      Object.assign(peerOf(draft, id), { olderLog: [], newerSnapshot: null })
      if (ignoresLog(ensemble.behaviour)) startWithoutReplay(draft, ensemble, id)
      else start(draft, ensemble, id)
    },
  }),
  ...(leavesSnapshotUnsynced(ensemble.behaviour) ? [losesLeadersSnapshot(ensemble)] : []),
  action<ZooKeeperState, { server: number }>("FailToWriteEpoch", {
    kind: "fault",
    spends: "epochWriteFailures",
    cites: ["zookeeper.epoch-files"],
    choices: ensemble.behaviour.election === "oracleWithEpoch" ? [] : eachPeer(ensemble),
    guard: (state, { server }) => offeredEpoch(state, server) !== null,
    effect: (draft, { server }) => {
      const epoch = offeredEpoch(draft, server) ?? 0
      receive<QuorumPacket>(
        draft.quorumChannels,
        serverProcess(peerOf(draft, server).leader ?? 0),
        serverProcess(server),
      )
      failToWriteEpoch(draft, ensemble, server, epoch)
    },
  }),
]

/** With `missingSnapshot: ignoresLog` a server starts as if its log were empty. The log stays on its disk. */
function startWithoutReplay(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number): void {
  const server = serverOf(draft, id)
  const log = fromDraft(server.log)
  server.log = []
  start(draft, ensemble, id)
  server.log = log
}

/**
 * The power fails before the snapshot that a learner got from its leader is on disk. `withoutSnapshot` is the disk from
 * before that snapshot. The server restarts from it, with what it has logged since. `olderLog` is the part of the log
 * that the snapshot covers.
 */
const losesLeadersSnapshot = (ensemble: EnsembleSetup): Action<ZooKeeperState> =>
  action<ZooKeeperState, { server: number }>("RestartServerWithoutLeadersSnapshot", {
    kind: "fault",
    spends: "serverSnapshotLosses",
    cites: ["zookeeper.learner-snapshot"],
    choices: eachPeer(ensemble),
    guard: (state, { server }) =>
      state.servers[server]?.up === false && (state.peers[server]?.withoutSnapshot ?? null) !== null,
    effect: (draft, { server: id }) => {
      const server = serverOf(draft, id)
      const peer = peerOf(draft, id)
      const older: OlderDisk | null = fromDraft(peer.withoutSnapshot)
      if (older === null) return
      const log = [...older.log, ...fromDraft(server.log)]
      Object.assign(server, castDraft({ ...older, log }))
      peer.olderLog = fromDraft(peer.olderLog).filter(({ zxid }) => zxid <= older.snapshotZxid)
      peer.withoutSnapshot = null
      start(draft, ensemble, id)
    },
  })

/**
 * Whether a server may begin a snapshot beside its other work. `serialisation` is a snapshot in progress, and
 * `skipsSnapshots` marks an older server that writes none after a failed truncation.
 */
export const canBeginSnapshot = (state: ZooKeeperView, server: number): boolean =>
  state.servers[server]?.up === true &&
  state.peers[server]?.phase === "broadcast" &&
  state.peers[server].serialisation === null &&
  state.peers[server].skipsSnapshots === undefined

/** Whether the log contains everything that the server has applied. */
const hasLogged = (server: ZkServer): boolean =>
  server.lastProcessed <= lastLogged(server) || counterOf(server.lastProcessed) === 0

/** The later epoch that a learner is about to accept and write to disk, or null. */
function offeredEpoch(state: ZooKeeperView, learner: number): number | null {
  const packet = nextFromLeader(state, learner)
  const accepted = state.servers[learner]?.acceptedEpoch ?? 0
  return packet?.kind === "LEADERINFO" && packet.epoch > accepted ? packet.epoch : null
}

/** An older server without a snapshot did not replay its log. */
const ignoresLog = ({ missingSnapshot }: ZooKeeperBehaviour): boolean => missingSnapshot === "ignoresLog"

/** An older learner did not force its leader's snapshot to disk. */
const leavesSnapshotUnsynced = ({ learnerSnapshot }: ZooKeeperBehaviour): boolean => learnerSnapshot === "unsynced"

/** Older servers started with a log that had no snapshot. */
const startsWithoutSnapshot = ({ missingSnapshot }: ZooKeeperBehaviour): boolean => missingSnapshot !== "refused"
