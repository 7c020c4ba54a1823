/**
 * The timeline's text for what a step changed on a server's disk: its log, its snapshots and its epochs. Each function
 * compares the states before and after the step, and returns phrases whose subject is the server. With `grain: atomic`
 * a server has no entry in `peers`.
 */
import { joinWithAnd } from "../../timeline-parts.ts"
import { counterOf, epochOf, type Zxid } from "../data/zxid.ts"
import { holds, lastLogged } from "../servers.ts"
import type { ZooKeeperState } from "../state.ts"
import { describeZxids, formatZxid, phraseIf, type ZkStepContext, zxidsOf } from "./format.ts"

/** What a server wrote to its log, and what it lost from it. */
export function describeLogChanges({ before, after }: ZkStepContext, id: number): readonly string[] {
  const was = before.servers[id]
  const is = after.servers[id]
  if (was === undefined || is === undefined) return []
  const isAtomic = after.peers[id] === undefined
  // With `grain: atomic`, `describeProposal` already says what a leader writes.
  if (isAtomic && is.role === "leading") return []
  const added = zxidsOf(is.log).filter((zxid) => !holds(was, zxid))
  const had = [...new Set([...before.history.zkCommitted, ...zxidsOf(was.log)])].filter((zxid) => holds(was, zxid))
  const gone = had.filter((zxid) => !holds(is, zxid))
  if (isAtomic && is.snapshotZxid > lastLogged(was)) return [`logs everything up to ${formatZxid(lastLogged(is))}`]
  const gaps = added.flatMap((zxid) => previous(after, zxid)).filter((zxid) => !holds(is, zxid))
  // A looking server has logged a transaction that its tree lacks, so its vote does not show it.
  const isUnseen = after.peers[id]?.state === "looking" && added.some((zxid) => zxid > is.lastProcessed)
  return [
    ...describeZxids(gone, (text) => `drops ${text} from its disk`),
    ...describeZxids(added, (text) =>
      [`logs ${text}`, ...describeZxids(gaps, (gap) => `without ${gap} before it`)].join(" "),
    ),
    ...phraseIf(isUnseen && is.up, `stays at ${formatZxid(is.lastProcessed)} in memory`),
  ]
}

/** The transaction before another one, on the leader that proposed it. The start of an epoch is no transaction. */
function previous(state: ZooKeeperState, zxid: Zxid): readonly Zxid[] {
  const earlier = state.history.quorum.before[zxid]
  if (earlier === undefined) return []
  return counterOf(earlier) === 0 ? previous(state, earlier) : [earlier]
}

/** The snapshots that a server began, wrote or lost. */
export function describeSnapshot({ before, after }: ZkStepContext, id: number): readonly string[] {
  const was = before.servers[id]
  const is = after.servers[id]
  const peerWas = before.peers[id]
  const peer = after.peers[id]
  if (was === undefined || is === undefined || peer === undefined) return []
  const upTo = `up to ${formatZxid(is.snapshotZxid)}`
  const { serialisation, newerSnapshot, withoutSnapshot } = peer
  if (serialisation !== null && peerWas?.serialisation === null) {
    const paths = Object.keys(serialisation.nodes)
    const written = paths.length === 0 ? "" : `, pausing after ${joinWithAnd(paths)}`
    return [`begins a snapshot that claims ${formatZxid(serialisation.zxid)}${written}`]
  }
  if (peerWas?.serialisation && serialisation === null && peer.phase === "broadcast")
    return [
      `finishes the snapshot that claims ${formatZxid(is.snapshotZxid)} with nodes as of ${formatZxid(is.lastProcessed)}`,
    ]
  if (newerSnapshot !== null && newerSnapshot.zxid !== peerWas?.newerSnapshot?.zxid)
    return [`writes a snapshot up to ${formatZxid(newerSnapshot.zxid)}`]
  const isUnsynced = withoutSnapshot !== null && peerWas?.withoutSnapshot === null
  return phraseIf(is.snapshotZxid > was.snapshotZxid, `writes a snapshot ${upTo}${isUnsynced ? " without fsync" : ""}`)
}

/** The epochs that a server accepted or made its current one, and what its disk still lacks then. */
export function describeEpochChanges({ before, after }: ZkStepContext, id: number): readonly string[] {
  const was = before.servers[id]
  const is = after.servers[id]
  const peer = after.peers[id]
  if (was === undefined || is === undefined) return []
  const { acceptedEpoch, currentEpoch } = is
  if (!was.up && is.up) {
    const isOther = acceptedEpoch !== was.acceptedEpoch || currentEpoch !== was.currentEpoch
    return phraseIf(
      isOther && acceptedEpoch > 0,
      `now has accepted epoch ${acceptedEpoch} and current epoch ${currentEpoch}`,
    )
  }
  const isChosen = peer === undefined ? is.role === "leading" && was.role !== "leading" : isProposed(before, after, id)
  const isCurrent = currentEpoch !== was.currentEpoch
  if (isChosen) return [isCurrent ? `begins epoch ${currentEpoch}` : `proposes epoch ${acceptedEpoch}`]
  if (peer === undefined) return []
  const lacking = describeZxids(unlogged(after, id), (text) => `before ${text} is on its disk`)
  const place = peer.acceptedOnDisk === null ? "" : " in memory only"
  return [
    ...phraseIf(acceptedEpoch !== was.acceptedEpoch, `accepts epoch ${acceptedEpoch}${place}`),
    ...phraseIf(isCurrent, [`stores ${currentEpoch} as its current epoch`, ...lacking].join(" ")),
  ]
}

const isProposed = (before: ZooKeeperState, after: ZooKeeperState, id: number): boolean =>
  before.peers[id]?.proposedEpoch === null && after.peers[id]?.proposedEpoch !== null

/** The transactions of earlier epochs that a server has received and that are not on its disk. */
function unlogged({ servers, peers }: ZooKeeperState, id: number): readonly Zxid[] {
  const server = servers[id]
  const peer = peers[id]
  if (server === undefined || peer === undefined) return []
  const { synchronisation, logQueue, committedLog } = peer
  const known = zxidsOf([...committedLog, ...logQueue, ...(synchronisation?.notLogged ?? [])])
  return [...new Set([...known, server.lastProcessed])].filter(
    (zxid) => counterOf(zxid) > 0 && epochOf(zxid) < server.acceptedEpoch && !holds(server, zxid),
  )
}
