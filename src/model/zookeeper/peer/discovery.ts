/**
 * Zab's discovery phase, in which an elected leader and its learners (followers and observers) agree on a new epoch.
 * Each learner sends the epoch that it has accepted (FOLLOWERINFO). Once a quorum has done so, the leader proposes a
 * higher one (LEADERINFO). A learner that accepts it promises to follow no earlier leader (ACKEPOCH), and with a quorum
 * of such promises the leader begins to synchronise. `learners` has the leader's record of each learner.
 */
import { castDraft } from "immer"
import { drop } from "../../network/channels.ts"
import type { EnsembleSetup } from "../ensemble.ts"
import { recordNewLeader, recordPromises } from "../fault-history.ts"
import { serverOf } from "../servers.ts"
import { serverProcess, type ZooKeeperDraft } from "../state.ts"
import { loseConnection, sendToLeader, sendToLearner } from "./connections.ts"
import { writeLeadersSnapshot } from "./database.ts"
import {
  acceptsEarlierEpoch,
  acceptsLongerHistory,
  epochTooLow,
  keepUnwrittenEpoch,
  setsEpochBeforeWriting,
  skipsEpochAcknowledgements,
} from "./discovery.variants.ts"
import { establish } from "./leader-synchronisation.ts"
import { returnToLooking } from "./lifecycle.ts"
import { handlerOf, isQuorum, peerOf } from "./peers.ts"
import type { LearnerHandler, Peer } from "./state.ts"

/**
 * The leader's record of a learner that has just connected. Until it serves, a leader counts what a learner has sent over earlier
 * connections too (`connectingFollowers`, `electingFollowers`, `newLeaderProposal`).
 */
function newHandler({ learners, phase }: Peer, learner: number, acceptedEpoch: number): LearnerHandler {
  const earlier = phase === "broadcast" ? undefined : learners[learner]
  return {
    phase: "connected",
    acceptedEpoch: Math.max(acceptedEpoch, earlier?.acceptedEpoch ?? 0),
    lastZxid: 0,
    hasPromised: earlier?.hasPromised ?? false,
    hasAcknowledged: earlier?.hasAcknowledged ?? false,
    snapshot: null,
  }
}

/** A learner connects to its leader and sends the epoch that it has accepted. */
export function connectToLeader(draft: ZooKeeperDraft, id: number): void {
  const peer = peerOf(draft, id)
  if (peer.leader === null) return
  drop(draft.quorumChannels, serverProcess(id), serverProcess(peer.leader))
  drop(draft.quorumChannels, serverProcess(peer.leader), serverProcess(id))
  const leader = peerOf(draft, peer.leader)
  // A leader that does not serve yet still counts what this learner has sent before, so it keeps the record, as `closed`. The
  // epoch 0 leaves the accepted epoch in that record as it is.
  if (leader.phase === "broadcast" || leader.learners[id] === undefined) delete leader.learners[id]
  else leader.learners[id] = castDraft({ ...newHandler(leader, id, 0), phase: "closed" })
  peer.connection = "open"
  const kind = peer.state === "observing" ? "OBSERVERINFO" : "FOLLOWERINFO"
  sendToLeader(draft, id, { kind, acceptedEpoch: serverOf(draft, id).acceptedEpoch })
}

/** Once a quorum has connected, the leader proposes an epoch. A learner that connects later gets the same one. */
export function handleFollowerInfo(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  learner: number,
  epoch: number,
): void {
  const peer = peerOf(draft, leader)
  if (peer.proposedEpoch !== null && epoch > peer.proposedEpoch && yieldsToLaterEpoch(ensemble)) {
    returnToLooking(draft, ensemble, leader)
    return
  }
  peer.learners[learner] = castDraft(newHandler(peer, learner, epoch))
  if (peer.proposedEpoch === null) {
    const isConnected = (id: number) => id === leader || peer.learners[id] !== undefined
    if (!isQuorum(ensemble, "electionQuorum", leader, isConnected)) return
    proposeEpoch(draft, ensemble, leader)
  }
  for (const id of Object.keys(peer.learners).map(Number)) {
    if (peer.learners[id]?.phase !== "connected" || peer.proposedEpoch === null) continue
    handlerOf(draft, leader, id).phase = "informed"
    sendToLearner(draft, leader, id, { kind: "LEADERINFO", epoch: peer.proposedEpoch })
  }
}

/**
 * An elected server begins to lead: it writes a snapshot. If it is a quorum on its own, it continues without waiting for
 * learners.
 */
export function beginLeading(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): void {
  writeLeadersSnapshot(draft, ensemble.behaviour, leader)
  if (ensemble.behaviour.election === "oracleWithEpoch") return
  if (!isQuorum(ensemble, "electionQuorum", leader, (id) => id === leader)) return
  proposeEpoch(draft, ensemble, leader)
  if (peerOf(draft, leader).phase === "discovery") beginSynchronisation(draft, ensemble, leader)
}

/** A leader proposes an epoch above all that it and its learners have accepted (`Leader.getEpochToPropose`). */
function proposeEpoch(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): void {
  const peer = peerOf(draft, leader)
  const server = serverOf(draft, leader)
  const accepted = Object.values(peer.learners).map(({ acceptedEpoch }) => acceptedEpoch)
  const epoch = epochTooLow(ensemble, server.acceptedEpoch, accepted) ?? 1 + Math.max(server.acceptedEpoch, ...accepted)
  peer.proposedEpoch = epoch
  peer.acceptedOnDisk = null
  server.acceptedEpoch = epoch
  if (skipsEpochAcknowledgements(ensemble)) beginSynchronisation(draft, ensemble, leader)
}

/** A learner accepts the epoch of its leader, or leaves the leader if it has accepted a later one. */
export function handleLeaderInfo(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, epoch: number): void {
  const server = serverOf(draft, id)
  if (epoch < server.acceptedEpoch && !acceptsEarlierEpoch(ensemble)) {
    returnToLooking(draft, ensemble, id)
    return
  }
  // A learner that had already accepted this epoch sends null as its current epoch, and the leader does not count that as a
  // promise.
  const isNew = epoch > server.acceptedEpoch
  if (isNew) peerOf(draft, id).acceptedOnDisk = null
  server.acceptedEpoch = epoch
  peerOf(draft, id).phase = "synchronisation"
  sendToLeader(draft, id, {
    kind: "ACKEPOCH",
    currentEpoch: isNew ? server.currentEpoch : null,
    lastZxid: server.lastProcessed,
  })
}

/** A learner fails to write an epoch to disk, and leaves its leader. */
export function failToWriteEpoch(draft: ZooKeeperDraft, ensemble: EnsembleSetup, id: number, epoch: number): void {
  returnToLooking(draft, ensemble, id)
  if (setsEpochBeforeWriting(ensemble)) keepUnwrittenEpoch(draft, id, epoch)
}

/**
 * A learner has accepted the epoch. A leader rejects a learner with a longer history than its own. With
 * acknowledgements from a quorum it stores the epoch as current and begins to synchronise (`Leader.waitForEpochAck`).
 */
export function handleAckEpoch(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  learner: number,
  currentEpoch: number | null,
  lastZxid: number,
): void {
  const peer = peerOf(draft, leader)
  const handler = handlerOf(draft, leader, learner)
  const own = serverOf(draft, leader)
  if (peer.phase === "discovery" && currentEpoch !== null) {
    const isAhead =
      currentEpoch > own.currentEpoch || (currentEpoch === own.currentEpoch && lastZxid > own.lastProcessed)
    if (isAhead && !acceptsLongerHistory(ensemble)) {
      loseConnection(draft, learner)
      return
    }
    handler.hasPromised = true
  }
  handler.phase = "promised"
  handler.lastZxid = lastZxid
  if (peer.phase !== "discovery") return
  const hasPromised = (id: number) => id === leader || peer.learners[id]?.hasPromised === true
  if (isQuorum(ensemble, "electionQuorum", leader, hasPromised)) beginSynchronisation(draft, ensemble, leader)
}

function beginSynchronisation(draft: ZooKeeperDraft, ensemble: EnsembleSetup, leader: number): void {
  const peer = peerOf(draft, leader)
  peer.phase = "synchronisation"
  recordPromises(draft, leader, peer.proposedEpoch ?? 0)
  serverOf(draft, leader).currentEpoch = peer.proposedEpoch ?? 0
  recordNewLeader(draft, serverOf(draft, leader), peer.proposedEpoch ?? 0)
  // A leader that is a quorum on its own starts to serve at once.
  establish(draft, ensemble, leader)
}

/** All of discovery in one step, for `election: oracleWithEpoch`. */
export function agreeOnEpoch(
  draft: ZooKeeperDraft,
  ensemble: EnsembleSetup,
  leader: number,
  others: readonly number[],
): void {
  const peer = peerOf(draft, leader)
  for (const id of others) {
    const { acceptedEpoch, lastProcessed } = serverOf(draft, id)
    peer.learners[id] = castDraft({
      ...newHandler(peer, id, acceptedEpoch),
      phase: "promised",
      lastZxid: lastProcessed,
      hasPromised: true,
    })
  }
  if (peer.proposedEpoch === null) {
    proposeEpoch(draft, ensemble, leader)
    beginSynchronisation(draft, ensemble, leader)
  }
  for (const id of others) {
    drop(draft.quorumChannels, serverProcess(id), serverProcess(leader))
    drop(draft.quorumChannels, serverProcess(leader), serverProcess(id))
    serverOf(draft, id).acceptedEpoch = peer.proposedEpoch ?? 0
    peerOf(draft, id).connection = "open"
    peerOf(draft, id).phase = "synchronisation"
  }
}

/** A fix that no release has: a leader steps down for a learner that would reject its epoch. */
export const yieldsToLaterEpoch = ({ behaviour }: EnsembleSetup): boolean =>
  behaviour.laterAcceptedEpoch === "stepsDown"
