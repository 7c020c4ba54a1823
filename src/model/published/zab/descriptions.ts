import type { Happening, Step, Story, Summary } from "../../../engine/index.ts"
import { describeReceipt } from "../../network/descriptions.ts"
import { type ActionDescriptions, describeAction } from "../../story-parts.ts"
import { zxidText } from "../../zookeeper/descriptions/words.ts"
import type { ActorAndOther } from "./define-actions.ts"
import { type ServerId, serverIn, type ZabServer, type ZabState } from "./state.ts"

/** What a trace shows: the role and the epoch of each server, and the transactions that it has. */
export const zabStory: Story<ZabState> = {
  summary,
  happenings,
  legend:
    "leads e2 1:1: leads in epoch 2, and has the first transaction of epoch 1. Entries after a | are not committed on that server.",
}

const idsOf = ({ servers }: ZabState): readonly ServerId[] => Object.keys(servers).map(Number)

const roles = { LOOKING: "looks", FOLLOWING: "follows", LEADING: "leads" } as const

function summary(state: ZabState): Summary {
  return Object.fromEntries(idsOf(state).map((id) => [`server ${id}`, serverText(serverIn(state, id))]))
}

function serverText({ state, currentEpoch, history, lastCommitted }: ZabServer): string {
  const txns = history.map(({ zxid }) => zxidText(zxid))
  const open = txns.slice(lastCommitted.index)
  const parts = [...txns.slice(0, lastCommitted.index), ...(open.length > 0 ? ["|", ...open] : [])]
  return [roles[state], `e${currentEpoch}`, ...parts].join(" ")
}

/** Descriptions of steps that may change nothing which the timeline shows. */
const quietSteps: ActionDescriptions = {
  UpdateLeader: ["server {server}", "is named as the leader", "minor"],
  FollowLeader: ["server {server}", "learns who leads", "minor"],
  ConnectAndFollowerSendCEPOCH: ["server {server}", "is connected with server {other}", "minor"],
  LeaderProcessRequest: ["server {server}", "receives a request", "minor"],
  LeaderBroadcastPROPOSE: ["server {server}", "sends a proposal", "minor"],
  FilterNonexistentMessage: ["server {server}", "drops a message from server {other}", "minor"],
}

function happenings(before: ZabState, after: ZabState, step: Step): readonly Happening[] {
  const deed = deedOf(step)
  return [
    ...(deed === undefined ? [] : [deed]),
    ...idsOf(after).flatMap((id) =>
      serverNews(serverIn(before, id), serverIn(after, id)).map((does) => ({ who: `server ${id}`, does })),
    ),
    ...deliveryOf(step),
    ...describeAction(quietSteps, step),
  ]
}

function deedOf({ action, choice }: Step): Happening | undefined {
  const { server, other } = choice as ActorAndOther
  if (action === "Restart") return { who: `server ${server}`, does: "restarts" }
  return action === "Timeout" ? { who: `server ${server}`, does: `loses its connection to server ${other}` } : undefined
}

/** Of a step that processes a message: which, and from whom. */
function deliveryOf({ action, choice }: Step): readonly Happening[] {
  const type = /^(?:Leader|Follower)Process([A-Z]+)$/.exec(action)?.[1]
  const { server, other } = choice as ActorAndOther
  return type === undefined ? [] : [describeReceipt(`server ${server}`, type, `server ${other}`)]
}

function serverNews(was: ZabServer, is: ZabServer): readonly string[] {
  if (was === is) return []
  const textsOf = ({ history }: ZabServer): readonly string[] => history.map(({ zxid }) => zxidText(zxid))
  const old = textsOf(was)
  const now = textsOf(is)
  const come = now.filter((zxid) => !old.includes(zxid)).join(" ")
  const gone = old.filter((zxid) => !now.includes(zxid)).join(" ")
  const isCommitted = is.lastCommitted.index > was.lastCommitted.index
  return [
    ...(is.state === was.state
      ? []
      : [{ LOOKING: "looks for a leader", FOLLOWING: "follows", LEADING: "leads" }[is.state]]),
    ...(is.currentEpoch > was.currentEpoch ? [`enters epoch ${is.currentEpoch}`] : []),
    ...(gone === "" ? [] : [`drops ${gone}`]),
    ...(come === "" ? [] : [`logs ${come}`]),
    ...(isCommitted ? [`commits ${zxidText(is.lastCommitted.zxid)}`] : []),
  ]
}
