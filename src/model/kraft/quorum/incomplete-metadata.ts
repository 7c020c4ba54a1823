/**
 * Faults that leave a KRaft controller without part of the committed metadata: a record that it fails to apply, and a
 * deleted snapshot. `hasCommitted` says that its log has committed records, so that there is something to lose.
 */
import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import type { Kraft } from "../kraft.ts"
import { committedVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"
import { changeVoter } from "./leadership.ts"
import { hasCommitted } from "./processes.ts"
import { type KraftQuorumState, type Voter, type VoterChoice, type VoterId, voterIn } from "./voters.ts"

const halt = (draft: Draft<KraftCluster>, id: VoterId): void =>
  changeVoter(draft, id, { isUp: false, role: "unattached" })

/** A standby controller applies committed records some time after it has fetched them, and that can fail. */
export const failedReplayActions = (kraft: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] => [
  action<KraftCluster, VoterChoice>("FailToApplyRecord", {
    kind: "fault",
    spends: "failedReplays",
    cites: ["kraft.failed-replay"],
    choices: ids.map((voter) => ({ voter })),
    guard: (state, { voter }) => voterIn(state, voter).hasFetched && hasCommitted(state, voter),
    effect(draft, { voter }) {
      if (skipsFailedRecord(kraft)) (draft.quorum[voter] as Draft<Voter>).hasSkippedRecord = true
      else halt(draft, voter)
    },
  }),
]

/** The snapshot at the start of a controller's log is deleted, and an operator restores it. */
export function deletedSnapshotActions(_: Kraft, ids: readonly VoterId[]): Action<KraftCluster>[] {
  const choices: readonly VoterChoice[] = ids.map((voter) => ({ voter }))
  const cites = ["kraft.missing-snapshot"]

  const deleteSnapshot = action<KraftCluster, VoterChoice>("DeleteSnapshot", {
    kind: "fault",
    spends: "snapshotsDeleted",
    cites,
    choices,
    guard: (state, { voter }) => !voterIn(state, voter).isUp && hasCommitted(state, voter),
    effect(draft, { voter }) {
      const controller = draft.quorum[voter] as Draft<Voter>
      controller.isSnapshotDeleted = true
    },
  })

  /** An exception ends the thread that takes part in the quorum (KafkaRaftClient.updateListenersProgress). */
  const failToLoad = action<KraftCluster, VoterChoice>("FailToLoadSnapshot", {
    kind: "protocol",
    cites,
    choices,
    guard: (state, { voter }) => voterIn(state, voter).isSnapshotDeleted === true && knowsHighWatermark(state, voter),
    effect: (draft, { voter }) => halt(draft, voter),
  })

  const restore = action<KraftCluster, VoterChoice>("RestoreSnapshot", {
    kind: "healing",
    cites,
    choices,
    guard: (state, { voter }) => voterIn(state, voter).isSnapshotDeleted === true,
    effect(draft, { voter }) {
      halt(draft, voter)
      delete draft.quorum[voter]?.isSnapshotDeleted
    },
  })

  return [deleteSnapshot, failToLoad, restore]
}

/**
 * Whether a controller knows what is committed, which is when it loads its snapshot. The leader does once a record of
 * its own epoch is committed, and a follower once it has fetched.
 */
const knowsHighWatermark = (state: KraftQuorumState, id: VoterId): boolean =>
  state.controller.voter === id
    ? committedVersion(state).epoch === state.controller.epoch
    : voterIn(state, id).hasFetched

/** Before 3.3.2 (KAFKA-14275), a standby controller went on without the record, and could become the active one. */
const skipsFailedRecord = ({ rules }: Kraft): boolean => rules.failedReplay === "skips"
