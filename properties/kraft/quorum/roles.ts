import { alwaysNext } from "../../../src/engine/index.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { committedVersion } from "../../../src/model/kraft/metadata-log.ts"
import { isCampaigning, type VoterId, votersOf } from "../../../src/model/kraft/quorum/voters.ts"
import { roleChange, staleVoteRequest } from "./situations.ts"

/** Kafka stops a controller that is to change in any other way (QuorumState). */
export const rolesChangeAsAllowed = alwaysNext<KraftCluster>({
  name: "roles-change-as-allowed",
  exercisedBy: roleChange,
  says: "Within a quorum epoch, a controller votes for at most one candidate and knows at most one leader. After it has led, it can only resign",
  cites: ["kraft.vote", "kraft.election-state", "kraft.quorum-restart"],
  broken({ quorum: before }, { quorum: after }, step) {
    if (before === after) return null
    for (const id of Object.keys(after).map(Number)) {
      const was = before[id]
      const is = after[id]
      if (was === is || !was || !is || was.epoch !== is.epoch) continue
      // An empty disk has epoch 0 and no vote. With prompt elections, the same step brings it back to the leader's epoch.
      if (step.action === "RestartControllerWithoutDisk" && (step.choice as { readonly voter: VoterId }).voter === id)
        continue
      const { epoch, role } = is
      if (was.leader !== null && was.leader !== is.leader)
        return { controller: id, epoch, leader: is.leader, before: was.leader }
      if (was.votedFor !== null && was.votedFor !== is.votedFor)
        return { controller: id, epoch, votedFor: is.votedFor, before: was.votedFor }
      if (is.isUp && was.leader === id && was.role !== role && role !== "resigned")
        return { controller: id, epoch, role, before: was.role }
    }
    return null
  },
})

/** A controller remembers only the vote of its present epoch. In an earlier one, it could vote a second time. */
export const votesStayInTheirEpoch = alwaysNext<KraftCluster>({
  name: "votes-stay-in-their-epoch",
  exercisedBy: staleVoteRequest,
  says: "A controller grants no vote and no pre-vote to a candidate of an earlier epoch",
  cites: ["kraft.vote"],
  broken({ quorum: before }, { quorum: after }, { action, choice }) {
    if (action !== "RequestVote") return null
    const { from, to } = choice as { readonly from: VoterId; readonly to: VoterId }
    const was = before[from]
    const is = after[from]
    const asked = before[to]
    if (!was || !is || !asked || asked.epoch <= was.epoch) return null
    const hasWon = is.role !== was.role && (is.role === "candidate" || is.role === "leader")
    return hasWon || is.votes.includes(to)
      ? { controller: to, epoch: asked.epoch, candidate: from, other: was.epoch }
      : null
  },
})

export const onlyVotersStand = alwaysNext<KraftCluster>({
  name: "only-voters-stand",
  exercisedBy: roleChange,
  says: "Only a voter runs for election, and it holds votes only while doing so",
  cites: ["kraft.observer-election", "kraft.removed-voter"],
  broken(before, after) {
    if (before.quorum === after.quorum) return null
    for (const id of Object.keys(after.quorum).map(Number)) {
      const was = before.quorum[id]
      const is = after.quorum[id]
      if (was === is || !was || !is) continue
      if (!isCampaigning(is)) {
        if (is.votes.length > 0) return { controller: id, role: is.role, votes: is.votes }
      } else if (!isCampaigning(was) && !isVoter(before, id))
        return { controller: id, role: is.role, voters: votersOf(before, id) }
    }
    return null
  },
})

/** A controller that is being removed is a voter until that is committed. */
const isVoter = (state: KraftCluster, id: VoterId): boolean =>
  votersOf(state, id).includes(id) || committedVersion(state).voters?.includes(id) === true

export const controllersDoNotFail = alwaysNext<KraftCluster>({
  name: "controllers-do-not-fail",
  exercisedBy: roleChange,
  says: "No message and no restart ends a controller with an exception",
  cites: [
    "kraft.defeated-candidate",
    "kraft.late-acknowledgement",
    "kraft.unknown-endpoints",
    "kraft.leader-discovery",
  ],
  broken({ quorum: before }, { quorum: after }) {
    if (before === after) return null
    for (const controller of Object.keys(after).map(Number)) {
      const failure = after[controller]?.failure
      if (failure !== undefined && failure !== before[controller]?.failure) return { controller, failure }
    }
    return null
  },
})
