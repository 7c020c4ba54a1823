/**
 * Builds the timeline that describes a trace of a ZooKeeper ensemble in words. For each step it runs the describers of
 * this folder, most of which compare the states before and after the step. If none of them has anything to say, the
 * step is described by the name of its action, as a minor step.
 */
import type { Happening, Story } from "../../../engine/index.ts"
import type { ZooKeeperState } from "../state.ts"
import { describeChosenAction } from "./actions.ts"
import { describeClientChanges } from "./clients.ts"
import { allColumns, formatRole, legend, roleColumns } from "./columns.ts"
import { describeCommits } from "./commits.ts"
import { describeEpochChanges, describeLogChanges, describeSnapshot } from "./disk.ts"
import { describeRoleChanges, describeServing, describeVoteChanges } from "./elections.ts"
import { serverIds, type ZkStepContext } from "./format.ts"
import { describeQueueChanges, describeTreeChanges } from "./memory.ts"
import { describeReceipt, listMessages } from "./messages.ts"
import { describeMinorStep } from "./minor-steps.ts"
import { describeProposal } from "./proposals.ts"
import { explainViolation } from "./reasons.ts"
import { describeResponse, describeSending, describeVoteReply } from "./sent-messages.ts"
import { describeNewLeader, describePlan } from "./synchronisation.ts"
import { describeViolation } from "./violations.ts"

/** How an ensemble is described: what its servers are called, and whether transactions matter or only who leads. */
interface TimelineOptions {
  readonly serverLabel: string
  readonly detail: "transactions" | "roles"
}

/** What a trace of an ensemble shows: elections, epochs, and the way of each transaction to disk and memory. */
export const createEnsembleTimeline = ({ serverLabel, detail }: TimelineOptions): Story<ZooKeeperState> => ({
  summary: (state, where) =>
    detail === "roles" ? roleColumns(state, serverLabel) : allColumns(state, serverLabel, where),
  happenings(before, after, step) {
    const context = { before, after, step, serverLabel }
    const happenings = detail === "roles" ? describeRolesOnly(context) : describeInDetail(context)
    return happenings.length > 0 ? happenings : describeMinorStep(context)
  },
  messages: (state) => (detail === "roles" ? [] : listMessages(state, serverLabel)),
  place: (state, where, property) => describeViolation(state, where, property, serverLabel),
  reasons: (state, where, property) => explainViolation(state, where, property, serverLabel),
  legend,
})

/** What one server did in a step, as verbs with their objects. */
type ServerDescriber = (context: ZkStepContext, id: number) => readonly string[]

/** In the order in which a server does these things. */
const serverDescribers: readonly ServerDescriber[] = [
  describeRoleChanges,
  describeProposal,
  describeLogChanges,
  describeSnapshot,
  describeQueueChanges,
  describeTreeChanges,
  describeEpochChanges,
  describeServing,
  describeVoteChanges,
  describeVoteReply,
  describeResponse,
  describePlan,
  describeSending,
  describeNewLeader,
]

const describeInDetail = (context: ZkStepContext): readonly Happening[] => [
  ...describeChosenAction(context),
  ...describeReceipt(context),
  ...describeServers(context, serverDescribers),
  ...describeCommits(context),
  ...describeClientChanges(context),
]

const describeRolesOnly = (context: ZkStepContext): readonly Happening[] => [
  ...describeChosenAction(context),
  ...describeServers(context, [describeRoleChanges]),
  ...describeReceipt(context).map((one): Happening => ({ ...one, isMinor: true })),
]

/** A leader acts before its followers, where a step does both. */
function describeServers(context: ZkStepContext, describers: readonly ServerDescriber[]): readonly Happening[] {
  const leads = (id: number): boolean => formatRole(context.after, id) === "leads"
  const ids = serverIds(context.after)
  const leadersFirst = [...ids.filter(leads), ...ids.filter((id) => !leads(id))]
  return leadersFirst.flatMap((id) => {
    const isElected = leads(id) && formatRole(context.before, id) !== "leads"
    const descriptions = describers.flatMap((describe) => describe(context, id))
    return descriptions.map((does) => ({
      who: `${context.serverLabel} ${id}`,
      does,
      ...(isElected && { isTurn: true as const }),
    }))
  })
}
