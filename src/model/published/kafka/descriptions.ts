import type { Happening, Step, Story, Summary } from "../../../engine/index.ts"
import { diffLogs } from "../../broker/descriptions/log.ts"
import type { BrokerId } from "../../broker/state.ts"
import { type ActionDescriptions, describeAction } from "../../timeline-parts.ts"
import { type PublishedReplica, type PublishedState, replicaIn } from "./state.ts"

/** What a trace of a published specification shows: the log of each replica, and the stored leader and ISR. */
export const publishedTimeline: Story<PublishedState> = {
  summary: summarise,
  happenings: describeStep,
  legend: "r0, r1: records. leads: the replica believes that it is the leader. hw: its high watermark.",
}

const idsOf = ({ replicas }: PublishedState): readonly BrokerId[] => Object.keys(replicas).map(Number)

const formatRecords = ({ log }: Pick<PublishedReplica, "log">): readonly string[] => log.map(({ id }) => `r${id}`)

function summarise(state: PublishedState): Summary {
  const { leader, isr, leaderEpoch } = state.quorum
  const replicas = idsOf(state).map((id) => {
    const replica = replicaIn(state, id)
    const role = replica.leader === id ? ["leads"] : []
    const watermark = replica.highWatermark > 0 ? [`hw ${replica.highWatermark}`] : []
    return [`replica ${id}`, [...role, ...formatRecords(replica), ...watermark].join(" ") || "empty"]
  })
  return {
    ...Object.fromEntries(replicas),
    leader: String(leader ?? "none"),
    ISR: isr.join(","),
    epoch: String(leaderEpoch),
  }
}

const expands = ["replica {leader}", "adds replica {follower} to the ISR", "minor"] as const
const shrinks = ["replica {leader}", "removes replica {follower} from the ISR", "minor"] as const
const advances = ["replica {leader}", "advances its high watermark", "minor"] as const
const follows = ["replica {replica}", "learns of epoch {leaderEpoch}", "minor"] as const

/** Descriptions of steps that may change nothing which the timeline shows. */
const minorActionDescriptions: ActionDescriptions = {
  ControllerElectLeader: ["the controller", "elects replica {replica}", "minor"],
  ControllerShrinkIsr: ["the controller", "removes replica {replica} from the ISR", "minor"],
  BecomeLeader: ["the leader of epoch {leaderEpoch}", "learns of its election", "minor"],
  LeaderWrite: ["replica {leader}", "receives a record", "minor"],
  LeaderExpandIsr: expands,
  LeaderExpandIsrBetterFencing: expands,
  FencedLeaderExpandIsr: expands,
  LeaderShrinkIsr: shrinks,
  LeaderShrinkIsrBetterFencing: shrinks,
  FencedLeaderShrinkIsr: shrinks,
  LeaderIncHighWatermark: advances,
  ImprovedLeaderIncHighWatermark: advances,
  FencedLeaderIncHighWatermark: advances,
  BecomeFollower: follows,
  BecomeFollowerTruncateToHighWatermark: follows,
  BecomeFollowerTruncateKip101: follows,
  BecomeFollowerTruncateKip279: follows,
  FencedBecomeFollowerAndTruncate: follows,
}

function describeStep(before: PublishedState, after: PublishedState, step: Step): readonly Happening[] {
  const was = before.quorum
  const is = after.quorum
  const isElected = is.leader !== null && is.leaderEpoch !== was.leaderEpoch && is.leader !== was.leader
  return [
    ...(isElected ? [{ who: `replica ${is.leader}`, does: `is elected leader of epoch ${is.leaderEpoch}` }] : []),
    ...(is.leader === null && was.leader !== null
      ? [{ who: `replica ${was.leader}`, does: "is no longer the leader" }]
      : []),
    ...was.isr.filter((id) => !is.isr.includes(id)).map((id) => ({ who: `replica ${id}`, does: "leaves the ISR" })),
    ...is.isr.filter((id) => !was.isr.includes(id)).map((id) => ({ who: `replica ${id}`, does: "joins the ISR" })),
    ...idsOf(after).flatMap((id) => describeReplicaChanges(replicaIn(before, id), replicaIn(after, id), id)),
    ...describeFetch(step),
    ...describeAction(minorActionDescriptions, step),
  ]
}

/** A follower fetches in one step: no message is on its way. */
function describeFetch({ action, choice }: Step): readonly Happening[] {
  const { leader, follower } = choice as { readonly leader?: BrokerId; readonly follower?: BrokerId }
  if (leader === undefined || follower === undefined || !/Fetch|Follower/.test(action)) return []
  const from = `replica ${leader}`
  const to = `replica ${follower}`
  const says = action === "FollowerTruncate" ? "end of log" : "record"
  return [{ who: to, does: `fetches from ${from}`, isMinor: true, arrow: { from, to, says } }]
}

function describeReplicaChanges(was: PublishedReplica, is: PublishedReplica, id: BrokerId): readonly Happening[] {
  if (was === is) return []
  const leads = is.leader === id
  const { cut, added } = diffLogs(was.log, is.log, ({ id: record }) => `r${record}`)
  const does = [
    ...(is.leaderEpoch === was.leaderEpoch || is.leader === null
      ? []
      : [leads ? "becomes the leader" : `follows replica ${is.leader}`]),
    ...(cut === "" ? [] : [`truncates ${cut} from its log`]),
    ...(added === "" ? [] : [`${leads ? "appends" : "replicates"} ${added}`]),
    ...(is.highWatermark > was.highWatermark && leads ? [`raises its high watermark to ${is.highWatermark}`] : []),
  ]
  return does.map((description) => ({ who: `replica ${id}`, does: description }))
}
