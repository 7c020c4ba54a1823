import { afterHealing, always } from "../../../src/engine/index.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { committedVersion } from "../../../src/model/kraft/metadata-log.ts"
import { loggedVotersOf, majorityOf, votersOf } from "../../../src/model/kraft/quorum/voters.ts"
import { voterChange, voterRemoval } from "./situations.ts"

export const votersOverlap = always<KraftCluster>({
  name: "majorities-of-voters-overlap",
  exercisedBy: voterChange,
  says: "Every majority of the voters shares a controller with every majority of the last committed voters",
  cites: ["kraft.voter-change"],
  broken(state) {
    const { voters } = state.metadataLog.versions.at(-1) ?? {}
    const { voters: committed } = committedVersion(state)
    if (voters === undefined || committed === undefined || voters === committed) return null
    const both = voters.filter((id) => committed.includes(id)).length
    const apart =
      Math.min(majorityOf(voters), voters.length - both) + Math.min(majorityOf(committed), committed.length - both)
    const needed = majorityOf(voters) + majorityOf(committed) - apart
    return needed > both ? null : { committed, voters }
  },
})

/** With other voters, a controller counts a majority that need not overlap the true one. This fails long before a split brain. */
export const controllersKnowTheirVoters = always<KraftCluster>({
  name: "controllers-know-their-voters",
  exercisedBy: voterChange,
  says: "Every running controller acts on the voters that its own log lists",
  cites: ["kraft.voter-records"],
  broken(state) {
    for (const controller of Object.keys(state.quorum).map(Number)) {
      const voters = votersOf(state, controller)
      const logged = loggedVotersOf(state, controller)
      if (state.quorum[controller]?.isUp && String(voters) !== String(logged)) return { controller, voters, logged }
    }
    return null
  },
})

export const removedLeadersLeave = afterHealing<KraftCluster>({
  name: "removed-leaders-leave",
  exercisedBy: voterRemoval,
  says: "Once the cluster settles, the quorum leader is one of the voters",
  cites: ["kraft.late-removal", "kraft.remove-voter"],
  broken(state) {
    const { voter = null } = state.controller
    if (voter === null) return null
    const voters = votersOf(state, voter)
    return voters.includes(voter) ? null : { controller: voter, voters }
  },
})
