/**
 * The role changes of KRaft controllers, and the commit of metadata by the quorum leader.
 *
 * The log of the newest leader is not in that controller's own state. It is the cluster's `metadataLog`, which the
 * active controller appends to and brokers read. `takeOver` moves a log there, and `retire` copies it back. So role
 * changes go through `changeVoter`, which retires the controller first. A new leader becomes the active controller when
 * the first record of its epoch is committed.
 */
import type { Draft } from "immer"
import { original } from "../../../engine/draft/index.ts"
import { commit, dropResponses, newController } from "../active-controller.ts"
import type { Kraft } from "../kraft.ts"
import { isChangingVoters, newestVersion, versionAfter, versionAt } from "../metadata-log.ts"
import type { ActiveController, KraftCluster, VersionedMetadata } from "../state.ts"
import { listedKey } from "./directories.ts"
import { recordElection } from "./fault-history.ts"
import { isCommitQuorum } from "./quorums.ts"
import { readVotersAt } from "./voter-records.ts"
import { type ControllerFailure, logOf, newRoleState, type Voter, type VoterId, votersOf } from "./voters.ts"

/**
 * Changes a controller. If it was the newest leader, it leads no longer. What it kept for its last role, such as votes
 * and fetch positions, is reset.
 */
export function changeVoter(draft: Draft<KraftCluster>, id: VoterId, to: Partial<Voter>): void {
  retire(draft, id)
  const voter = draft.quorum[id] as Draft<Voter>
  delete voter.catchUpAt
  if (to.leader !== undefined) delete voter.lacksLeaderEndpoint
  Object.assign(voter, { ...newRoleState(), ...to })
}

/** An exception in the thread of the quorum ends the process. */
export const fail = (draft: Draft<KraftCluster>, id: VoterId, failure: ControllerFailure): void =>
  changeVoter(draft, id, { isUp: false, role: "unattached", failure })

/**
 * If this is the newest leader, it gets its log back, flushed to disk. Responses about uncommitted records are lost.
 */
function retire(draft: Draft<KraftCluster>, id: VoterId): void {
  const { controller, metadataLog, quorum } = draft
  if (controller.voter !== id) return
  const voter = quorum[id] as Draft<Voter>
  voter.log = [...metadataLog.versions]
  voter.onDisk = null
  controller.voter = null
  controller.isActive = false
  dropResponses(draft, metadataLog.committed)
}

/** A controller learns of a later epoch, and of no leader in it (KafkaRaftClient.transitionToUnattached). */
export const enterEpoch = (draft: Draft<KraftCluster>, id: VoterId, epoch: number): void =>
  changeVoter(draft, id, { role: "unattached", epoch, votedFor: null, leader: null })

/** A controller learns who leads an epoch. Its vote in that epoch stays. */
export function becomeFollower(draft: Draft<KraftCluster>, id: VoterId, leader: VoterId, epoch: number): void {
  const { epoch: before, votedFor = null } = draft.quorum[id] ?? {}
  changeVoter(draft, id, { role: "follower", epoch, leader, votedFor: before === epoch ? votedFor : null })
}

/** An elected leader begins its epoch with a record of its own (LeaderChange). */
export function becomeLeader(kraft: Kraft, draft: Draft<KraftCluster>, id: VoterId): void {
  const voter = draft.quorum[id] as Draft<Voter>
  const log = logOf(draft, id).map((version) => (version.offset < 0 ? asVersionZero(draft, version) : version))
  const last = original(log.at(-1)) as VersionedMetadata
  const versions = [...log, firstVersionOf(voter.epoch, last)] as Draft<VersionedMetadata>[]
  recordElection(draft, id)
  changeVoter(draft, id, { role: "leader", leader: id })
  // A later epoch already has a leader, so this one keeps its log to itself and does not take over.
  if (voter.epoch < draft.controller.epoch) {
    voter.log = versions
    return
  }
  takeOver(draft, id, versions)
  if (claimsWhenElected(kraft)) activate(kraft, draft)
  advanceHighWatermark(kraft, draft)
}

/** A new disk has no version 0, but the first record of any log has offset 1. The topics of a cold start are no records, and stay. */
function asVersionZero({ metadataLog }: Draft<KraftCluster>, empty: VersionedMetadata): VersionedMetadata {
  const { metadata } = original(metadataLog.versions.find(({ offset }) => offset === 0) ?? empty) as VersionedMetadata
  return { ...original(empty), offset: 0, metadata }
}

/**
 * A leader that knows the voters only from the bootstrap snapshot also writes them
 * (LeaderState.appendStartOfEpochControlRecords). That snapshot lists each voter with its first disk, so `directories` is
 * emptied.
 */
function firstVersionOf(epoch: number, last: VersionedMetadata): VersionedMetadata {
  const { voters, isFromBootstrap } = readVotersAt(last)
  if (last.voters === undefined || !isFromBootstrap) return versionAfter(last, { epoch })
  return versionAfter(last, { epoch, voters, voterRecord: "initial", ...(last.directories && { directories: {} }) })
}

/** A leader of the newest epoch has its log in the `metadataLog` of the cluster. */
export function takeOver(draft: Draft<KraftCluster>, id: VoterId, versions: Draft<VersionedMetadata>[]): void {
  const { controller, metadataLog, quorum } = draft
  if (controller.voter != null) retire(draft, controller.voter)
  const { epoch } = quorum[id] as Voter
  metadataLog.versions = versions
  Object.assign(quorum[id] as Draft<Voter>, { log: [] })
  draft.controller = { epoch, voter: id, isActive: false, sessions: [], stopping: {} }
}

/** The newest leader is the active controller from now on, if it can load the metadata (QuorumController.claim). */
export function activate({ kafka, rules }: Kraft, draft: Draft<KraftCluster>): void {
  const { metadata } = newestVersion(draft)
  const { epoch, voter = null } = draft.controller
  if (voter !== null && draft.quorum[voter]?.isSnapshotDeleted) return
  const controller = { epoch, voter, isActive: true, ...newController(kafka, rules, metadata) }
  draft.controller = controller as Draft<ActiveController>
}

/**
 * The newest leader commits what a majority has, if a record of its own epoch is among it
 * (LeaderState.maybeUpdateHighWatermark). `ends` has the last offset of each follower, as its fetches have shown, under
 * a key of its id and its disk.
 */
export function advanceHighWatermark(kraft: Kraft, draft: Draft<KraftCluster>): void {
  const { voter: id, epoch } = draft.controller
  if (id == null) return
  const { metadataLog } = draft
  const { ends } = draft.quorum[id] as Voter
  const voters = votersOf(draft, id)
  const counted = countsRemovedLeader(kraft) && !voters.includes(id) ? [...voters, id] : voters
  const newest = newestVersion(draft)
  const offsets = counted.map((other) => (other === id ? newest.offset : (ends[listedKey(newest, other)] ?? -1)))
  const holdersOf = (offset: number) => counted.filter((_, index) => (offsets[index] as number) >= offset)
  const reached = offsets
    .toSorted((a, b) => b - a)
    .find((offset) => isCommitQuorum(kraft, id, voters, holdersOf(offset)))
  const first = metadataLog.versions.find((version) => version.epoch === epoch)
  if (reached === undefined || first === undefined) return
  const hasOwn = reached >= first.offset
  if (reached > metadataLog.committed && (hasOwn || commitsOlderRecordsAlone(kraft)))
    commit(kraft.kafka, draft, versionAt(metadataLog, reached))
  if (hasOwn && draft.controller.isActive !== true) activate(kraft, draft)
  // A leader that was removed from the voters leads until that is committed (RemoveVoterHandler.highWatermarkUpdated).
  // If the request for that removal has timed out, nobody notices the commit.
  const leadsOn = draft.controller.hasForgottenRemoval === true && !noticesLateRemoval(kraft)
  if (!voters.includes(id) && !isChangingVoters(draft) && !leadsOn) changeVoter(draft, id, { role: "resigned" })
}

/** Before 3.6 (KAFKA-15345), a leader became the active controller before its first record was committed. */
const claimsWhenElected = ({ rules }: Kraft): boolean => rules.controllerClaim === "whenElected"

/** Before 3.8 (KAFKA-16530), a leader that was being removed counted itself, so a minority of the new voters could commit. */
const countsRemovedLeader = ({ rules }: Kraft): boolean => rules.removedLeader === "counted"

/** A mutant: the next leader can lack records of older epochs, although a majority has them. */
const commitsOlderRecordsAlone = ({ rules }: Kraft): boolean => rules.olderRecords === "atOnce"

/** A fix that no release has: a removed leader resigns even if the request for its removal has timed out. */
const noticesLateRemoval = ({ rules }: Kraft): boolean => rules.lateRemoval === "resigns"
