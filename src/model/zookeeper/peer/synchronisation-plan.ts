import type { ZooKeeperBehaviour } from "../behaviour/index.ts"
import { fromDraft } from "../data/tree.ts"
import { counterOf, epochOf, type Zxid } from "../data/zxid.ts"
import type { ZkServer, ZkTxn } from "../state.ts"
import type { QuorumPacket } from "./messages.ts"
import type { Peer } from "./state.ts"

/** The packets that bring a learner to the leader's history, and the last transaction that the learner then has. */
export interface SynchronisationPlan {
  readonly packets: readonly QuorumPacket[]
  readonly upTo: Zxid
}

/** The part of a leader's memory and disk that decides how it synchronises a learner. `log` is the whole log on disk. */
export type LeaderHistory = Pick<ZkServer, "tree" | "snapshot" | "snapshotZxid" | "log" | "lastProcessed"> &
  Pick<Peer, "committedLog"> & {
    /** The last transaction that counts as committed. The leader may not have applied it yet. */
    readonly committed: Zxid
  }

/**
 * How a leader brings a learner to its own history: with the missing transactions, after a truncation, or with a
 * snapshot (`LearnerHandler.syncFollower`, rule zookeeper.synchronisation-plan). `committedLog` has the latest
 * committed transactions in the leader's memory, from the zxid `least` to `greatest`. A zxid with counter 0 is the
 * start of an epoch and no transaction, so a learner is never truncated because of it.
 */
export function planSynchronisation(
  leader: LeaderHistory,
  learnerZxid: Zxid,
  behaviour: ZooKeeperBehaviour,
): SynchronisationPlan {
  if (behaviour.grain === "zab") return planWholeHistory(leader)
  const { committedLog, committed } = leader
  const least = committedLog[0]?.zxid ?? committed
  const greatest = committedLog.at(-1)?.zxid ?? committed
  if (committed === learnerZxid) return { packets: [{ kind: "DIFF", zxid: learnerZxid }], upTo: learnerZxid }
  if (learnerZxid > greatest && counterOf(learnerZxid) !== 0)
    return { packets: [{ kind: "TRUNC", zxid: greatest }], upTo: greatest }
  if (least <= learnerZxid && learnerZxid <= greatest)
    return planDiff(committedLog, learnerZxid, behaviour) ?? planSnapshot(leader)
  const logged = learnerZxid < least ? readTxnLog(leader, learnerZxid, least, behaviour) : null
  if (logged === null) return planSnapshot(leader)
  const rest = committedLog.filter(({ zxid }) => zxid > (logged.at(-1)?.zxid ?? learnerZxid))
  return planDiff([...logged, ...rest], learnerZxid, behaviour) ?? planSnapshot(leader)
}

/**
 * The transactions in a leader's log from the learner's last one up to the first in the committed log. Null if the log
 * does not go back that far, or leaves a gap before the committed log (`ZKDatabase.getProposalsFromTxnLog`, and the
 * check for gaps in `LearnerHandler.syncFollower`). Nothing checks for a gap within the log.
 */
function readTxnLog(
  { log }: LeaderHistory,
  learnerZxid: Zxid,
  least: Zxid,
  behaviour: ZooKeeperBehaviour,
): readonly ZkTxn[] | null {
  const [first] = log
  if (first === undefined || first.zxid > learnerZxid || hasLargeLog(behaviour)) return null
  const older = log.filter(({ zxid }) => zxid <= least)
  return older.at(-1)?.zxid === least || missesLogGap(behaviour) ? older : null
}

/**
 * The committed transactions that a learner lacks (`queueCommittedProposals`). Null if a truncation would cross an
 * epoch or reach back too far, or if no transaction follows.
 */
function planDiff(
  committed: readonly ZkTxn[],
  learnerZxid: Zxid,
  behaviour: ZooKeeperBehaviour,
): SynchronisationPlan | null {
  const later = committed.filter(({ zxid }) => zxid > learnerZxid)
  const rest = later.flatMap((txn): QuorumPacket[] => [
    { kind: "PROPOSAL", txn },
    { kind: "COMMIT", zxid: txn.zxid },
  ])
  const upTo = later.at(-1)?.zxid ?? learnerZxid
  const isShared = committed.some(({ zxid }) => zxid === learnerZxid)
  if (isShared || counterOf(learnerZxid) === 0 || keepsDivergence(behaviour))
    return { packets: [{ kind: "DIFF", zxid: upTo }, ...rest], upTo }
  const next = later[0]
  if (next === undefined || epochOf(next.zxid) !== epochOf(learnerZxid)) return null
  const before = committed.filter(({ zxid }) => zxid < learnerZxid).at(-1)?.zxid
  return before === undefined ? null : { packets: [{ kind: "TRUNC", zxid: before }, ...rest], upTo }
}

/** The leader's whole tree, which needs nothing from the learner's disk. */
export const planSnapshot = ({ tree, lastProcessed }: LeaderHistory): SynchronisationPlan => ({
  packets: [{ kind: "SNAP", zxid: lastProcessed, tree: fromDraft(tree) }],
  upTo: lastProcessed,
})

/** Everything that the leader has applied, as in Zab. Proposals that are not committed yet follow as proposals. */
function planWholeHistory({ snapshot: base, snapshotZxid, log, lastProcessed }: LeaderHistory): SynchronisationPlan {
  const applied = log.filter(({ zxid }) => zxid <= lastProcessed)
  return { packets: [{ kind: "HISTORY", snapshot: fromDraft(base), snapshotZxid, log: applied }], upTo: lastProcessed }
}

/** The log files are too large in relation to the snapshot (`zookeeper.snapshotSizeFactor`). */
const hasLargeLog = ({ logOnDisk }: ZooKeeperBehaviour): boolean => logOnDisk === "tooLarge"

/** A leader sent its log and its committed log without the transactions between them. */
const missesLogGap = ({ logGap }: ZooKeeperBehaviour): boolean => logGap === "missed"

/** A leader sent no TRUNC to a follower whose last transaction is not in its history. */
const keepsDivergence = ({ divergence }: ZooKeeperBehaviour): boolean => divergence === "kept"
