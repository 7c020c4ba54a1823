import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { reachesVoter } from "./directories.ts"
import { changeVoter, enterEpoch } from "./leadership.ts"
import {
  checksLastOtherVoter,
  flushesSnapshotLate,
  forgetsElections,
  grantsAfterResignation,
  leaderWithoutResigning,
  leadsWithoutMajority,
  resignsAsSoleVoter,
  resumeLeadership,
  startsWithoutSnapshot,
  staysActive,
  withoutElectionState,
} from "./processes.variants.ts"
import { isCommitQuorum, isElectionQuorum } from "./quorums.ts"
import { withdrawsOnceRemoved } from "./vote.variants.ts"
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
    effect(draft, { voter }) {
      const { controller, metadataLog, quorum } = draft
      const crashing = quorum[voter] as Draft<Voter>
      // A leader writes its newest records to disk after it has sent them, and before it counts a follower that has them.
      if (rules.grain === "voters" && controller.voter === voter)
        crashing.onDisk = Math.min(crashing.onDisk ?? metadataLog.committed, metadataLog.committed)
      changeVoter(draft, voter, { isUp: false, role: "unattached" })
    },
  })

  const restart = action<KraftCluster, VoterChoice>("RestartController", {
    kind: "healing",
    cites: ["kraft.quorum-restart", "kraft.restarted-controller"],
    choices,
    guard: (state, { voter }) => canRestart(kraft, voterIn(state, voter)) && listsVoter(state, voter, voter),
    effect: (draft, { voter }) => startFromDisk(kraft, draft, voter),
  })

  /** The power fails, and what the operating system had not written to disk is lost. */
  const restartWithoutTail = action<KraftCluster, VoterChoice>("RestartControllerWithoutTail", {
    kind: "fault",
    spends: "controllerTailLosses",
    cites: ["kraft.quorum-flush", "kraft.sole-voter"],
    choices,
    guard: (state, { voter }) => canStart(kraft, voterIn(state, voter)) && countUnflushed(voterIn(state, voter)) > 0,
    effect(draft, { voter }) {
      const lossy = draft.quorum[voter] as Draft<Voter>
      lossy.log = lossy.log.slice(0, -countUnflushed(lossy as Voter))
      startFromDisk(kraft, draft, voter)
    },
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
      const follows = (id: VoterId) => id !== voter && draft.quorum[id]?.leader === voter
      const told = ids.filter((id) => follows(id) && areConnected(draft, voter, id))
      changeVoter(draft, voter, { role: "resigned", told })
      if (grantsAfterResignation(kraft)) for (const id of told) (draft.quorum[id] as Draft<Voter>).hasFetched = false
    },
  })

  /** After an election timeout, a leader that has resigned goes to the next epoch. */
  const leaveEpoch = action<KraftCluster, VoterChoice>("LeaveEpoch", {
    kind: "protocol",
    cites: ["kraft.quorum-restart"],
    choices,
    guard: (state, { voter }) => voterIn(state, voter).isUp && voterIn(state, voter).role === "resigned",
    effect: (draft, { voter }) => enterEpoch(draft, voter, voterIn(draft, voter).epoch + 1),
  })

  const powerFailures = [restartWithoutTail, ...(flushesSnapshotLate(kraft) ? [loseSnapshot] : [])]
  return [crash, restart, ...(rules.grain === "voters" ? powerFailures : []), resign, stop, leaveEpoch]
}

/** A controller checks its snapshots before it joins the quorum (KafkaMetadataLog.recoverSnapshots). */
const canStart = (kraft: Kraft, voter: Voter): boolean =>
  !voter.isUp && (voter.isSnapshotDeleted !== true || startsWithoutSnapshot(kraft))

/** Whether a stopped controller can start with all that is on its disk. */
export const canRestart = (kraft: Kraft, voter: Voter): boolean =>
  canStart(kraft, voter) && voter.lacksSnapshot !== true

/** How many records at the end of a log are not on disk. */
const countUnflushed = ({ log, onDisk }: Voter): number =>
  onDisk === null ? 0 : log.filter(({ offset }, index) => index > 0 && offset > onDisk).length

/** Whether a controller has committed records, of which it can have a snapshot. */
export const hasCommitted = ({ quorum, metadataLog }: KraftQuorumState, id: VoterId): boolean =>
  quorum[id]?.lacksSnapshot !== true &&
  (quorum[id]?.log ?? []).some(({ offset }) => offset > 0 && offset <= metadataLog.committed)

/** A controller starts from its disk. */
export function startFromDisk(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId): void {
  const known = voterIn(draft, id)
  if (known.hasSkippedRecord) delete draft.quorum[id]?.hasSkippedRecord
  const before = forgetsElections(kraft) ? withoutElectionState(known) : known
  const { epoch, leader, votedFor } = before
  changeVoter(draft, id, {
    isUp: true,
    onDisk: null,
    epoch,
    leader,
    votedFor,
    ...afterRestart(kraft, draft, id, before),
  })
  if (leader === id && staysActive(kraft, draft, id)) resumeLeadership(kraft, draft, id)
}

/**
 * What a controller does with the election state on its disk. A leader has lost what it knew of its followers, so it resigns
 * (QuorumState.initialize).
 */
function afterRestart(
  kraft: Kraft,
  state: KraftQuorumState,
  id: VoterId,
  { epoch, votedFor, leader }: Voter,
): Partial<Voter> {
  if (leader === id) return leaderWithoutResigning(kraft) ?? { role: "resigned" }
  if (votedFor === id && leader === null && !withdrawsOnceRemoved(kraft, state, id))
    return { role: "candidate", votes: [id], epoch }
  return { role: leader === null ? "unattached" : "follower" }
}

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
