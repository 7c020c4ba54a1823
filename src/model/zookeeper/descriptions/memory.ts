/**
 * The timeline's text for what a step changed in a server's memory: the transactions that wait to be logged, and the
 * data tree. The phrases have the server as their subject.
 */
import { sameData } from "../../../engine/data.ts"
import { counterOf, type Zxid } from "../data/zxid.ts"
import type { Peer } from "../peer/state.ts"
import { holds, lastLogged, treeOnDisk } from "../servers.ts"
import type { ZkServer } from "../state.ts"
import { describeZxids, formatZxid, phraseIf, type ZkStepContext, zxidsOf } from "./format.ts"
import { formatDifference } from "./trees.ts"

/** What became of the transactions that a server has received and not logged. */
export function describeQueueChanges({ before, after }: ZkStepContext, id: number): readonly string[] {
  const server = after.servers[id]
  const kept = waitingIn(after.peers[id])
  if (server === undefined) return []
  // `logQueue` waits for the log thread, and `notLogged` is what a learner has received while it synchronises. A
  // transaction that leaves both without being logged or applied is lost.
  const isKept = (zxid: Zxid): boolean => kept.includes(zxid) || holds(server, zxid) || zxid <= server.lastProcessed
  const lost = waitingIn(before.peers[id]).filter((zxid) => !isKept(zxid))
  const hasLeft = after.peers[id]?.state === "looking" && before.peers[id]?.state !== "looking"
  const queued = (peer: Peer | undefined): readonly Zxid[] => zxidsOf(peer?.logQueue ?? [])
  const handedOver = queued(after.peers[id]).filter((zxid) => !queued(before.peers[id]).includes(zxid))
  return [
    ...describeZxids(
      before.peers[id]?.synchronisation ? handedOver : [],
      (text) => `only queues ${text} for its log thread`,
    ),
    ...describeZxids(lost, (text) => `loses ${text} before it is logged`),
    ...describeZxids(hasLeft ? kept : [], (text) => `keeps ${text} in the queue of its log thread`),
  ]
}

/** What a server applied to its tree. With `grain: atomic`, a leader applies a transaction when it writes it. */
export function describeTreeChanges({ before, after }: ZkStepContext, id: number): readonly string[] {
  const was = before.servers[id]
  const is = after.servers[id]
  const peer = after.peers[id]
  if (was?.up === false && is?.up && peer !== undefined) return describeLoading(is, peer)
  if (!was?.up || !is?.up || (peer === undefined && is.role === "leading")) return []
  const last = formatZxid(is.lastProcessed)
  // `partsApplied` counts the changes of a multi that an older server has applied so far.
  if ((peer?.partsApplied ?? 0) > (before.peers[id]?.partsApplied ?? 0))
    return [`applies a part of ${last} and counts all of it as applied`]
  const isSame = sameData(was.tree, is.tree)
  if (is.lastProcessed === was.lastProcessed) return phraseIf(!isSame, `changes its tree within ${last}`)
  if (is.lastProcessed < was.lastProcessed) {
    const kept = zxidsOf(peer?.committedLog ?? []).filter((zxid) => zxid > is.lastProcessed)
    if (kept.length === 0) return [`rolls its tree back to ${last}`]
    return describeZxids(kept, (text) => `goes back to ${last} but keeps ${text} in its log and its tree`)
  }
  if (counterOf(is.lastProcessed) === 0) return []
  const isKnown = holds(is, is.lastProcessed) || zxidsOf(peer?.committedLog ?? []).includes(is.lastProcessed)
  if (isSame && !isKnown) return [`counts ${last} as applied without a change to its tree`]
  return [`applies ${last}${holds(is, is.lastProcessed) ? "" : " in memory only"}`]
}

/** What a server that starts makes of its disk, if that is more than a snapshot, and how it differs from what the transactions say. */
function describeLoading(
  { log, snapshot, snapshotZxid, tree, lastProcessed }: ZkServer,
  { newerSnapshot }: Peer,
): readonly string[] {
  const from = newerSnapshot ?? { zxid: snapshotZxid, tree: snapshot }
  const replayed = log.filter(({ zxid }) => zxid > from.zxid && zxid <= lastProcessed)
  const difference = formatDifference(tree, treeOnDisk({ snapshot: from.tree, log: replayed }))
  if (replayed.length === 0 && lastProcessed === lastLogged({ log, snapshotZxid })) return []
  const words = [
    from.zxid === 0 ? "loads an empty tree" : `loads its snapshot of ${formatZxid(from.zxid)}`,
    ...describeZxids(zxidsOf(replayed), (text) => `with ${text} from its log`),
    ...phraseIf(difference !== undefined, `(the replay leaves ${difference})`),
  ]
  return [words.join(" ")]
}

/** The transactions that a server has received and is yet to log. */
const waitingIn = (peer: Peer | undefined): readonly Zxid[] =>
  zxidsOf([...(peer?.logQueue ?? []), ...(peer?.synchronisation?.notLogged ?? [])])
