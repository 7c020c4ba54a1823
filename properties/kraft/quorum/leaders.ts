import { afterHealing, always, alwaysNext } from "../../../src/engine/index.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { committedVersion } from "../../../src/model/kraft/metadata-log.ts"
import { reachesVoter } from "../../../src/model/kraft/quorum/directories.ts"
import { isAsUpToDate, lastVersionOf, majorityOf, votersOf } from "../../../src/model/kraft/quorum/voters.ts"
import { secondQuorumElection } from "../../situations.ts"
import { announcedResignation, quorumLeader, roleChange } from "./situations.ts"

/** Two leaders of one epoch could give two different records the same offset and epoch. */
export const votersAgreeOnLeaders = always<KraftCluster>({
  name: "controllers-agree-on-leaders",
  title: "no split brain",
  exercisedBy: secondQuorumElection,
  says: "Two controllers never know different leaders for the same quorum epoch",
  cites: ["kraft.vote", "kraft.quorum-restart", "kraft.leader-announcement"],
  broken({ quorum }) {
    const leaders = new Map<number, number>()
    for (const { epoch, leader } of Object.values(quorum)) {
      const other = leader === null ? undefined : leaders.get(epoch)
      if (other !== undefined && other !== leader) return { epoch, leader, other }
      if (leader !== null) leaders.set(epoch, leader)
    }
    return null
  },
})

export const quorumEpochsNeverFall = alwaysNext<KraftCluster>({
  name: "quorum-epochs-never-fall",
  exercisedBy: roleChange,
  says: "No controller goes back to an earlier quorum epoch",
  cites: ["kraft.election-state"],
  broken({ quorum: before }, { quorum: after }) {
    if (before === after) return null
    const id = Object.keys(after).find((one) => {
      const was = before[Number(one)]
      const is = after[Number(one)]
      // With another directory id, it is another member of the quorum.
      return (is?.epoch ?? 0) < (was?.epoch ?? 0) && is?.directory === was?.directory
    })
    if (id === undefined) return null
    return { controller: Number(id), epoch: after[Number(id)]?.epoch, before: before[Number(id)]?.epoch }
  },
})

export const activeControllersLead = always<KraftCluster>({
  name: "active-controllers-lead",
  exercisedBy: roleChange,
  says: "The active controller leads the quorum, and has committed a record of its epoch",
  cites: ["kraft.controller-claim", "kraft.restarted-controller"],
  broken(state) {
    const { voter = null, isActive, epoch } = state.controller
    if (isActive !== true || voter === null) return null
    const { role, isUp } = state.quorum[voter] ?? {}
    const isOwn = (committedVersion(state).epoch ?? 0) >= epoch
    return role === "leader" && isUp === true && isOwn ? null : { controller: voter, epoch, role }
  },
})

export const leadersStayWhileHeard = alwaysNext<KraftCluster>({
  name: "quorum-leaders-stay",
  exercisedBy: quorumLeader,
  says: "A quorum leader that reaches a majority of the voters does not resign, unless it was removed from them",
  cites: ["kraft.check-quorum", "kraft.add-voter"],
  broken(before, after, { action }) {
    if (action !== "ResignWithoutMajority") return null
    const id = Object.keys(after.quorum)
      .map(Number)
      .find((one) => after.quorum[one]?.role !== before.quorum[one]?.role)
    if (id === undefined) return null
    const voters = votersOf(before, id)
    const { epoch = 0 } = before.quorum[id] ?? {}
    const left = voters.filter(
      (other) => reachesVoter(before, id, other) && (before.quorum[other]?.epoch ?? 0) <= epoch,
    )
    return left.length < majorityOf(voters) ? null : { controller: id, epoch, reaches: left }
  },
})

export const resignedLeadersAreForgotten = alwaysNext<KraftCluster>({
  name: "resigned-leaders-are-forgotten",
  exercisedBy: announcedResignation,
  says: "If a controller knows that its leader has resigned, it does not reject a pre-vote because of that leader",
  cites: ["kraft.resignation", "kraft.pre-vote"],
  broken(before, after, { action, choice }) {
    if (action !== "RequestVote") return null
    const { from, to } = choice as { readonly from: number; readonly to: number }
    const asking = before.quorum[from]
    const asked = before.quorum[to]
    if (asking?.role !== "prospective") return null
    const isRefused = after.quorum[from]?.refusals.includes(to) === true && !asking.refusals.includes(to)
    const { leader = null, epoch } = asked ?? {}
    const knowsIt = leader !== null && before.quorum[leader]?.told.includes(to) === true && epoch === asking.epoch
    const isAsGoodAsMine = isAsUpToDate(lastVersionOf(before, from), lastVersionOf(before, to))
    return isRefused && knowsIt && isAsGoodAsMine ? { from, to, leader } : null
  },
})

export const leadersHaveAMajority = afterHealing<KraftCluster>({
  name: "quorum-leaders-have-a-majority",
  says: "Once the cluster settles, every quorum leader reaches a majority of the voters",
  cites: ["kraft.check-quorum"],
  broken(state) {
    for (const id of Object.keys(state.quorum).map(Number)) {
      if (state.quorum[id]?.role !== "leader") continue
      const voters = votersOf(state, id)
      const reached = voters.filter((other) => reachesVoter(state, id, other))
      if (reached.length < majorityOf(voters)) return { controller: id, epoch: state.quorum[id].epoch, reached }
    }
    return null
  },
})
