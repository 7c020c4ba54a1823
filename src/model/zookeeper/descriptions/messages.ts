/**
 * The timeline's text for messages: those that are in flight, and the one that a step has handled. A step does not
 * record its message, so `findArrival` derives the channel from the action and its choice, and takes the oldest message
 * that the channel had before the step.
 */
import type { Happening, InFlightMessage } from "../../../engine/index.ts"
import { describeMessages } from "../../network/descriptions.ts"
import { type LinkName, linkName, splitLink } from "../../network/state.ts"
import { counterOf } from "../data/zxid.ts"
import { packetActions } from "../peer/actions/names.ts"
import type { QuorumPacket } from "../peer/messages.ts"
import { serverProcess, type ZooKeeperState } from "../state.ts"
import { leaderOf } from "./elections.ts"
import { nameOf, renameServers, type ZkStepContext } from "./format.ts"
import { formatLabel, labelNotification, labelPacket, labelSessionMessage, type MessageLabel } from "./message-text.ts"

/** The messages on their way. Only the requests of clients and their watch events are not routine. */
export function listMessages(state: ZooKeeperState, serverLabel: string): readonly InFlightMessage[] {
  return [
    ...describeMessages(state.electionChannels, (vote, ends) => ({
      ...ends,
      ...labelNotification(vote, serverLabel),
      isRoutine: true,
    })),
    ...describeMessages(state.quorumChannels, (packet, ends) => ({
      ...ends,
      ...labelPacket(packet),
      ...(!("client" in packet) && { isRoutine: true }),
    })),
    ...describeMessages(state.zkChannels, (message, ends) => ({
      ...ends,
      ...labelSessionMessage(message),
      ...(message.kind.endsWith("Response") && { isRoutine: true }),
    })),
  ].map((message) => ({
    ...message,
    from: renameServers(message.from, serverLabel),
    to: renameServers(message.to, serverLabel),
  }))
}

/** The oldest message of a channel, in words. */
interface Arrival {
  readonly link: LinkName
  readonly what: MessageLabel
  /** Whether a reader can do without it, because the next steps show what comes of it. */
  readonly isRoutine: boolean
  /** A learner has only one leader, so the sender needs no words. */
  readonly isFromLeader?: boolean
}

/** The message that a step handled. */
export function describeReceipt(context: ZkStepContext): readonly Happening[] {
  const arrival = findArrival(context)
  if (arrival === undefined) return []
  const { link, what, isRoutine, isFromLeader } = arrival
  const from = nameOf(splitLink(link).from, context.serverLabel)
  const to = nameOf(splitLink(link).to, context.serverLabel)
  const arrow = { from, to, says: what.name }
  const sender = isFromLeader ? "" : ` from ${from}`
  return [{ who: to, does: `receives ${formatLabel(what)}${sender}`, arrow, ...(isRoutine && { isMinor: true }) }]
}

function findArrival(context: ZkStepContext): Arrival | undefined {
  const { before, serverLabel } = context
  const { action, choice } = context.step
  const { server, leader, learner, from, to, client } = choice as Readonly<Record<string, never>>
  if (action === "HandleNotification") {
    const link = linkBetween(from, to)
    const [vote] = before.electionChannels[link] ?? []
    return (
      vote && {
        link,
        what: labelNotification(vote, serverLabel),
        isRoutine: before.peers[Number(to)]?.state !== "looking" && vote.state !== "looking",
      }
    )
  }
  if (packetActions.includes(action)) {
    // The choice of a learner that handles a packet is `server`. That of a leader is `leader` and `learner`.
    const link = server === undefined ? linkBetween(learner, leader) : linkBetween(leaderOf(before, server), server)
    const [packet] = before.quorumChannels[link] ?? []
    return (
      packet && {
        link,
        what: labelPacket(packet),
        isRoutine: isRoutine(packet, context),
        isFromLeader: server !== undefined,
      }
    )
  }
  if (action !== "ServeRequest" && action !== "ClientReceives") return undefined
  const name = String(client)
  const link =
    action === "ServeRequest"
      ? linkName(name, serverProcess(Number(server)))
      : linkName(serverProcess(before.zkClients[name]?.server ?? 0), name)
  const [message] = before.zkChannels[link] ?? []
  return message && { link, what: labelSessionMessage(message), isRoutine: false }
}

export const linkBetween = (from: number | null | undefined, to: number | undefined): LinkName =>
  linkName(serverProcess(from ?? 0), serverProcess(to ?? 0))

/** Proposals and commits for a learner that serves are routine, unless they do not fit. So is the response to UPTODATE. */
function isRoutine(packet: QuorumPacket, { before, after, step }: ZkStepContext): boolean {
  if (before.history.quorum.illegal.length < after.history.quorum.illegal.length) return false
  const { server = 0, leader = 0, learner = 0 } = step.choice as Readonly<Record<string, number>>
  if (isEpochAck(packet)) return before.peers[leader]?.learners[learner]?.phase === "upToDate"
  return ["PROPOSAL", "COMMIT", "INFORM"].includes(packet.kind) && before.peers[server]?.phase === "broadcast"
}

export const isEpochAck = (packet: QuorumPacket): boolean => packet.kind === "ACK" && counterOf(packet.zxid) === 0
