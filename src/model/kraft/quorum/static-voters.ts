import { type Action, action } from "../../../engine/model.ts"
import { type Budgets, hasBudget } from "../../budgets.ts"
import { listMemberChoices, type MemberList } from "../../member-lists.ts"
import type { KraftBehaviour } from "../behaviour.ts"
import type { Kraft } from "../kraft.ts"
import type { KraftCluster } from "../state.ts"
import { changeVoter } from "./leadership.ts"
import { hasStaticVoters } from "./new-disk.ts"
import { canRestart } from "./processes.ts"
import { startFromDisk } from "./start.ts"
import { type VoterChoice, type VoterId, voterIn, votersOf } from "./voters.ts"

/** Whether the voters change by restarts with another controller.quorum.voters. Such a quorum refuses to add or remove one. */
export const changesStaticVoters = (rules: KraftBehaviour, budgets: Budgets): boolean =>
  hasStaticVoters({ rules }) && hasBudget({ budgets }, "memberChanges")

/** A static quorum has no spare controllers that run. Each starts for the first time once an operator lists it. */
export function withoutRunningSpares(state: KraftCluster): KraftCluster {
  const controllers = Object.entries(state.quorum).map(([id, voter]) => {
    const staticVoters = votersOf(state, Number(id))
    return [id, staticVoters.includes(Number(id)) ? voter : { ...voter, isUp: false, staticVoters }]
  })
  return { ...state, quorum: Object.fromEntries(controllers) }
}

/** An operator gives a controller another list of voters, and restarts it (QuorumState.initialize). */
export const restartWithVoters = (kraft: Kraft, ids: readonly VoterId[]): Action<KraftCluster> =>
  action<KraftCluster, VoterChoice & { readonly members: MemberList }>("RestartControllerWithMembers", {
    kind: "fault",
    spends: "memberChanges",
    cites: ["kraft.static-voters"],
    choices: listMemberChoices(ids, kraft.rules.newMembers).map(([voter, members]) => ({ voter, members })),
    guard: (state, { voter, members }) =>
      String(votersOf(state, voter)) !== String(members) &&
      canRestart(kraft, { ...voterIn(state, voter), isUp: false }),
    effect(draft, { voter, members }) {
      changeVoter(draft, voter, { isUp: false, role: "unattached", staticVoters: [...members] })
      startFromDisk(kraft, draft, voter)
    },
  })
