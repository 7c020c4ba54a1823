import type { Happening, Step, Story, Summary } from "../../../engine/index.ts"
import { type ActionDescriptions, describeAction } from "../../timeline-parts.ts"
import type { MessageReceipt } from "./define-actions.ts"
import { type KraftServer, type KraftServerId, type KraftState, serverIn } from "./state.ts"

/** What a trace shows: the role and the epoch of each server, and the records that it has. */
export const kraftTimeline: Story<KraftState> = {
  summary: summarise,
  happenings: describeStep,
  legend:
    "leads e2 2:v1: leads in epoch 2, and has the value v1, which was written in epoch 2. Entries after a | are not committed on that server.",
}

const idsOf = ({ servers }: KraftState): readonly KraftServerId[] => Object.keys(servers).map(Number)

const roles = {
  Follower: "follows",
  Candidate: "stands",
  Leader: "leads",
  Unattached: "waits",
  Voted: "voted",
  IllegalState: "illegal",
} as const satisfies Record<KraftServer["state"], string>

const recordsOf = ({ log }: KraftServer): readonly string[] => log.map(({ epoch, value }) => `${epoch}:${value}`)

function summarise(state: KraftState): Summary {
  return Object.fromEntries(idsOf(state).map((id) => [`server ${id}`, formatServer(serverIn(state, id))]))
}

function formatServer(server: KraftServer): string {
  const records = recordsOf(server)
  const open = records.slice(server.highWatermark)
  const parts = [...records.slice(0, server.highWatermark), ...(open.length > 0 ? ["|", ...open] : [])]
  return [roles[server.state], `e${server.currentEpoch}`, ...parts].join(" ")
}

/** Descriptions of steps that may change nothing which the timeline shows. */
const minorActionDescriptions: ActionDescriptions = {
  RequestVote: ["server {server}", "requests votes", "minor"],
  BecomeLeader: ["server {server}", "counts its votes", "minor"],
  ClientRequest: ["server {server}", "receives the value {value}", "minor"],
  SendFetchRequest: ["server {server}", "sends a fetch", "minor"],
}

function describeStep(before: KraftState, after: KraftState, { action, choice }: Step): readonly Happening[] {
  const { server, from, nth } = choice as MessageReceipt
  const who = `server ${server}`
  return [
    ...(action === "Restart" ? [{ who, does: "restarts" }] : []),
    ...describeServerChanges(serverIn(before, server), serverIn(after, server)).map((does) => ({ who, does })),
    ...(nth === undefined ? [] : [describeReceipt(action, who, `server ${from}`)]),
    ...describeAction(minorActionDescriptions, { action, choice }),
  ]
}

/**
 * Derives the name of the message from that of the action: `HandleRequestVoteRequest` gives `vote request`, and
 * `RejectFetchRequest` gives `fetch request`.
 */
function describeReceipt(action: string, to: string, from: string): Happening {
  const message = action.replace(/^(?:(?:Accept|Reject|Diverging)(?=FetchRequest)|Handle)(?:Request(?=Vote))?/, "")
  const says = message.replaceAll(/(?<=[a-z])(?=[A-Z])/g, " ").toLowerCase()
  return { who: to, does: `receives from ${from}`, isMinor: true, arrow: { from, to, says } }
}

function describeServerChanges(was: KraftServer, is: KraftServer): readonly string[] {
  const old = recordsOf(was)
  const now = recordsOf(is)
  const added = now.slice(old.length).join(" ")
  const gone = old.slice(now.length).join(" ")
  return [
    ...describeRoleChanges(was, is),
    ...(gone === "" ? [] : [`drops ${gone}`]),
    ...(added === "" ? [] : [`logs ${added}`]),
    ...(is.highWatermark > was.highWatermark
      ? [`commits ${now.slice(was.highWatermark, is.highWatermark).join(" ")}`]
      : []),
  ]
}

function describeRoleChanges(was: KraftServer, is: KraftServer): readonly string[] {
  if (is.state === was.state && is.currentEpoch === was.currentEpoch && is.leader === was.leader) return []
  const descriptions = {
    Follower: is.leader === null ? "follows nobody" : `follows server ${is.leader}`,
    Candidate: `stands for election in epoch ${is.currentEpoch}`,
    Leader: `leads epoch ${is.currentEpoch}`,
    Unattached: `enters epoch ${is.currentEpoch}`,
    Voted: `votes for server ${is.votedFor} in epoch ${is.currentEpoch}`,
    IllegalState: "attempts an illegal state transition",
  } as const satisfies Record<KraftServer["state"], string>
  return [descriptions[is.state]]
}
