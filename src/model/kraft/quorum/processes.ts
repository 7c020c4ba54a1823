import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { isVoter, reachesVoter } from "./directories.ts"
import { changeVoter, enterEpoch } from "./leadership.ts"
import {
  checksLastOtherVoter,
  flushesSnapshotLate,
  grantsAfterResignation,
  leadsWithoutMajority,
  resignsAsSoleVoter,
  startsWithoutSnapshot,
} from "./processes.variants.ts"
import { isCommitQuorum, isElectionQuorum } from "./quorums.ts"
import { failsAgain, startFromDisk } from "./start.ts"
import { startElection } from "./vote.ts"
import { skipsPreVote } from "./vote.variants.ts"
import {
  areConnected,
  type KraftQuorumState,
  listsVoter,
  type Voter,
  type VoterChoice,
  type VoterId,
  voterIn,
  votersOf,
} from "./voters.ts"

/** Controllers crash and restart, and leaders resign. */
export function controllerProcessActions(kraft: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] {
  const { rules } = kraft
  const choices: readonly VoterChoice[] = ids.map((voter) => ({ voter }))

  const crash = action<KraftCluster, VoterChoice>("CrashController", {
    kind: "fault",
    spends: "controllerCrashes",
    cites: ["network.crash", "kraft.failover"],
    choices,
    guard: (state, { voter }) => voterIn(state, voter).isUp,
    effect: (draft, { voter }) => crashController(kraft, draft, voter),
  })

  const restart = action<KraftCluster, VoterChoice>("RestartController", {
    kind: "healing",
    cites: ["kraft.quorum-restart", "kraft.restarted-controller", "kraft.defeated-candidate"],
    choices,
    guard: (state, { voter }) => mayRestart(kraft, state, voter),
    effect: (draft, { voter }) => startFromDisk(kraft, draft, voter),
  })

  /** The power fails, and what the operating system had not written to disk is lost. */
  const restartWithoutTail = action<KraftCluster, VoterChoice>("RestartControllerWithoutTail", {
    kind: "fault",
    spends: "controllerTailLosses",
    cites: ["kraft.quorum-flush", "kraft.sole-voter"],
    choices,
    guard: (state, { voter }) => canLoseTail(kraft, voterIn(state, voter)),
    effect: (draft, { voter }) => restartLosingTail(kraft, draft, voter),
  })

  /** The power fails after a controller has written a snapshot and deleted the records before, and before the snapshot is on disk. */
  const loseSnapshot = action<KraftCluster, VoterChoice>("LoseSnapshot", {
    kind: "fault",
    spends: "controllerTailLosses",
    cites: ["kraft.snapshot-at-log-start"],
    choices,
    guard: (state, { voter }) => !voterIn(state, voter).isUp && hasCommitted(state, voter),
    effect(draft, { voter }) {
      const controller = draft.quorum[voter] as Draft<Voter>
      controller.lacksSnapshot = true
    },
  })

  /** A leader that a majority does not fetch from resigns (LeaderState.timeUntilCheckQuorumExpires). */
  const resign = action<KraftCluster, VoterChoice>("ResignWithoutMajority", {
    kind: "protocol",
    cites: ["kraft.check-quorum", "kraft.last-other-voter"],
    choices,
    guard: (state, { voter }) => !leadsWithoutMajority(kraft) && hasLostQuorum(kraft, state, voter),
    effect: (draft, { voter }) => changeVoter(draft, voter, { role: "resigned" }),
  })

  /** A leader that stops in a controlled shutdown tells its followers first (EndQuorumEpoch). */
  const stop = action<KraftCluster, VoterChoice>("StopLeading", {
    kind: "fault",
    spends: "controllerStops",
    cites: ["kraft.resignation"],
    choices,
    guard: (state, { voter }) => voterIn(state, voter).isUp && voterIn(state, voter).role === "leader",
    effect(draft, { voter }) {
      const { epoch } = voterIn(draft, voter)
      const follows = (id: VoterId) =>
        id !== voter && voterIn(draft, id).leader === voter && voterIn(draft, id).epoch === epoch
      const told = votersOf(draft, voter).filter((id) => follows(id) && areConnected(draft, voter, id))
      changeVoter(draft, voter, { role: "resigned", told })
      // A follower rejects pre-votes while `hasFetched` is set, so the fix clears it in the followers that were `told`.
      if (grantsAfterResignation(kraft)) for (const id of told) (draft.quorum[id] as Draft<Voter>).hasFetched = false
    },
  })

  /** After an election timeout, a leader that has resigned goes to the next epoch, and stands (KafkaRaftClient.pollResigned). */
  const leaveEpoch = action<KraftCluster, VoterChoice>("LeaveEpoch", {
    kind: "protocol",
    cites: ["kraft.quorum-restart"],
    choices,
    guard: (state, { voter }) => voterIn(state, voter).isUp && voterIn(state, voter).role === "resigned",
    effect(draft, { voter }) {
      const stands = isVoter(draft, voter)
      // A candidate raises the epoch itself.
      if (!stands || !skipsPreVote(kraft)) enterEpoch(draft, voter, voterIn(draft, voter).epoch + 1)
      if (stands) startElection(kraft, draft, voter, false)
    },
  })

  const powerFailures = [restartWithoutTail, ...(flushesSnapshotLate(kraft) ? [loseSnapshot] : [])]
  return [crash, restart, ...(rules.grain === "voters" ? powerFailures : []), resign, stop, leaveEpoch]
}

/**
 * The leader may have records that are not flushed. `onDisk` is its last flushed offset, after which a later
 * `RestartControllerWithoutTail` cuts its log.
 */
export function crashController({ rules }: Kraft, draft: Draft<KraftCluster>, voter: VoterId): void {
  const hasTail = rules.grain === "voters" && draft.controller.voter === voter
  const tail = hasTail && { onDisk: findFlushedOffset(draft, voter) }
  changeVoter(draft, voter, { isUp: false, role: "unattached", ...tail })
}

/** Whether a controller is down, and would start as it is. */
export const mayRestart = (kraft: Kraft, state: KraftQuorumState, voter: VoterId): boolean =>
  canRestart(kraft, voterIn(state, voter)) && listsVoter(state, voter, voter) && !failsAgain(state, voter)

export const canLoseTail = (kraft: Kraft, voter: Voter): boolean => canStart(kraft, voter) && countUnflushed(voter) > 0

export function restartLosingTail(kraft: Kraft, draft: Draft<KraftCluster>, voter: VoterId): void {
  const lossy = draft.quorum[voter] as Draft<Voter>
  lossy.log = lossy.log.slice(0, -countUnflushed(lossy as Voter))
  startFromDisk(kraft, draft, voter)
}

/** A controller checks its snapshots before it joins the quorum (KafkaMetadataLog.recoverSnapshots). */
const canStart = (kraft: Kraft, voter: Voter): boolean =>
  !voter.isUp && (voter.isSnapshotDeleted !== true || startsWithoutSnapshot(kraft))

/** Whether a stopped controller can start with all that is on its disk. */
export const canRestart = (kraft: Kraft, voter: Voter): boolean =>
  canStart(kraft, voter) && voter.lacksSnapshot !== true

/** How many records at the end of a log are not on disk. The first version never counts, because a log must keep one. */
const countUnflushed = ({ log, onDisk }: Voter): number =>
  onDisk === null ? 0 : log.filter(({ offset }, index) => index > 0 && offset > onDisk).length

/** Whether a controller has committed records, of which it can have a snapshot. */
export const hasCommitted = ({ quorum, metadataLog }: KraftQuorumState, id: VoterId): boolean =>
  quorum[id]?.lacksSnapshot !== true &&
  (quorum[id]?.log ?? []).some(({ offset }) => offset > 0 && offset <= metadataLog.committed)

/**
 * The last offset that a leader is sure to have on disk. A leader flushes its records after it has sent them, and
 * before it handles the next fetch (KafkaRaftClient.flushLeaderLog). So it has flushed all that a follower has
 * confirmed (`ends`). It has flushed those of earlier epochs as a follower.
 */
function findFlushedOffset(state: KraftQuorumState, leader: VoterId): number {
  const { onDisk, ends, epoch } = voterIn(state, leader)
  const { versions, committed } = state.metadataLog
  const inherited = versions.findLast((version) => version.epoch !== epoch)?.offset ?? 0
  return Math.max(onDisk ?? committed, inherited, ...Object.values(ends))
}

/** Whether the active controller can commit nothing, and never resigns. It then responds to no request that writes. */
export function staysWithoutMajority(kraft: Kraft, state: KraftQuorumState): boolean {
  const { voter = null } = state.controller
  return voter !== null && hasLostQuorum(kraft, state, voter) && leadsWithoutMajority(kraft)
}

/**
 * Whether a running leader lacks a quorum of voters that can fetch from it. A voter cannot if it is unreachable, is in
 * a later epoch, or waits for the response to its join request.
 */
function hasLostQuorum(kraft: Kraft, state: KraftQuorumState, id: VoterId): boolean {
  const { isUp, role, epoch } = voterIn(state, id)
  if (!isUp || role !== "leader") return false
  const voters = votersOf(state, id)
  if (voters.length === 1 && (voters[0] === id || !checksLastOtherVoter(kraft))) return resignsAsSoleVoter(kraft)
  const left = voters.filter(
    (other) =>
      reachesVoter(state, id, other) && voterIn(state, other).epoch <= epoch && voterIn(state, other).joining === null,
  )
  // Where the two quorums differ, a leader that would be elected again stays too.
  return (
    !isCommitQuorum(kraft, id, voters, left) && !isElectionQuorum(kraft, id, voters, (other) => left.includes(other))
  )
}
