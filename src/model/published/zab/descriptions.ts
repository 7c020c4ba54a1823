import type { Happening, Step, Story, Summary } from "../../../engine/index.ts"
import { describeReceipt } from "../../network/descriptions.ts"
import { type ActionDescriptions, describeAction } from "../../timeline-parts.ts"
import { formatZxid } from "../../zookeeper/descriptions/format.ts"
import type { ActorAndOther } from "./define-actions.ts"
import { serverIn, type ZabServer, type ZabServerId, type ZabState } from "./state.ts"

/** What a trace shows: the role and the epoch of each server, and the transactions that it has. */
export const zabTimeline: Story<ZabState> = {
  summary: summarise,
  happenings: describeStep,
  legend:
    "leads e2 1:1: leads in epoch 2, and has the first transaction of epoch 1. Entries after a | are not committed on that server.",
}

const idsOf = ({ servers }: ZabState): readonly ZabServerId[] => Object.keys(servers).map(Number)

const roles = { LOOKING: "looks", FOLLOWING: "follows", LEADING: "leads" } as const

function summarise(state: ZabState): Summary {
  return Object.fromEntries(idsOf(state).map((id) => [`server ${id}`, formatServer(serverIn(state, id))]))
}

function formatServer({ state, currentEpoch, history, lastCommitted }: ZabServer): string {
  const txns = history.map(({ zxid }) => formatZxid(zxid))
  const open = txns.slice(lastCommitted.index)
  const parts = [...txns.slice(0, lastCommitted.index), ...(open.length > 0 ? ["|", ...open] : [])]
  return [roles[state], `e${currentEpoch}`, ...parts].join(" ")
}

/** Descriptions of steps that may change nothing which the timeline shows. */
const minorActionDescriptions: ActionDescriptions = {
  UpdateLeader: ["server {server}", "is named as the leader", "minor"],
  FollowLeader: ["server {server}", "learns who leads", "minor"],
  ConnectAndFollowerSendCEPOCH: ["server {server}", "is connected with server {other}", "minor"],
  LeaderProcessRequest: ["server {server}", "receives a request", "minor"],
  LeaderBroadcastPROPOSE: ["server {server}", "sends a proposal", "minor"],
  FilterNonexistentMessage: ["server {server}", "drops a message from server {other}", "minor"],
}

function describeStep(before: ZabState, after: ZabState, step: Step): readonly Happening[] {
  const description = describeChosenAction(step)
  return [
    ...(description === undefined ? [] : [description]),
    ...idsOf(after).flatMap((id) =>
      describeServerChanges(serverIn(before, id), serverIn(after, id)).map((does) => ({ who: `server ${id}`, does })),
    ),
    ...describeDelivery(step),
    ...describeAction(minorActionDescriptions, step),
  ]
}

function describeChosenAction({ action, choice }: Step): Happening | undefined {
  const { server, other } = choice as ActorAndOther
  if (action === "Restart") return { who: `server ${server}`, does: "restarts" }
  return action === "Timeout" ? { who: `server ${server}`, does: `loses its connection to server ${other}` } : undefined
}

/** Describes the type and the sender of the message that a step handles. */
function describeDelivery({ action, choice }: Step): readonly Happening[] {
  const type = /^(?:Leader|Follower)Process([A-Z]+)$/.exec(action)?.[1]
  const { server, other } = choice as ActorAndOther
  return type === undefined ? [] : [describeReceipt(`server ${server}`, type, `server ${other}`)]
}

function describeServerChanges(was: ZabServer, is: ZabServer): readonly string[] {
  if (was === is) return []
  const textsOf = ({ history }: ZabServer): readonly string[] => history.map(({ zxid }) => formatZxid(zxid))
  const old = textsOf(was)
  const now = textsOf(is)
  const added = now.filter((zxid) => !old.includes(zxid)).join(" ")
  const gone = old.filter((zxid) => !now.includes(zxid)).join(" ")
  const isCommitted = is.lastCommitted.index > was.lastCommitted.index
  return [
    ...(is.state === was.state
      ? []
      : [{ LOOKING: "looks for a leader", FOLLOWING: "follows", LEADING: "leads" }[is.state]]),
    ...(is.currentEpoch > was.currentEpoch ? [`enters epoch ${is.currentEpoch}`] : []),
    ...(gone === "" ? [] : [`drops ${gone}`]),
    ...(added === "" ? [] : [`logs ${added}`]),
    ...(isCommitted ? [`commits ${formatZxid(is.lastCommitted.zxid)}`] : []),
  ]
}
