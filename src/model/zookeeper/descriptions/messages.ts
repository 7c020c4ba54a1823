import type { Happening, Message } from "../../../engine/index.ts"
import { describeMessages } from "../../network/descriptions.ts"
import { type LinkName, linkName, splitLink } from "../../network/state.ts"
import { counterOf } from "../data/zxid.ts"
import { packetActions } from "../peer/actions/names.ts"
import type { QuorumPacket } from "../peer/messages.ts"
import { serverProcess, type ZooKeeperState } from "../state.ts"
import { leaderOf } from "./elections.ts"
import { notificationWording, packetWording, sessionWording, type Wording, wordingText } from "./message-text.ts"
import { nameOf, renamed, type Scene } from "./words.ts"

/** The messages on their way. Only the requests of clients and their watch events are not routine. */
export function messagesOf(state: ZooKeeperState, called: string): readonly Message[] {
  return [
    ...describeMessages(state.electionChannels, (vote, ends) => ({
      ...ends,
      ...notificationWording(vote, called),
      isRoutine: true,
    })),
    ...describeMessages(state.quorumChannels, (packet, ends) => ({
      ...ends,
      ...packetWording(packet),
      ...(!("client" in packet) && { isRoutine: true }),
    })),
    ...describeMessages(state.zkChannels, (message, ends) => ({
      ...ends,
      ...sessionWording(message),
      ...(message.kind.endsWith("Response") && { isRoutine: true }),
    })),
  ].map((message) => ({ ...message, from: renamed(message.from, called), to: renamed(message.to, called) }))
}

/** The oldest message of a channel, in words. */
interface Arrival {
  readonly link: LinkName
  readonly what: Wording
  /** Whether a reader can do without it, because the next steps show what comes of it. */
  readonly isRoutine: boolean
  /** A learner has only one leader, so the sender needs no words. */
  readonly isFromLeader?: boolean
}

/** The message that a step handled. */
export function receipt(scene: Scene): readonly Happening[] {
  const arrival = arrivalIn(scene)
  if (arrival === undefined) return []
  const { link, what, isRoutine, isFromLeader } = arrival
  const from = nameOf(splitLink(link).from, scene.called)
  const to = nameOf(splitLink(link).to, scene.called)
  const arrow = { from, to, says: what.name }
  const sender = isFromLeader ? "" : ` from ${from}`
  return [{ who: to, does: `receives ${wordingText(what)}${sender}`, arrow, ...(isRoutine && { isMinor: true }) }]
}

function arrivalIn(scene: Scene): Arrival | undefined {
  const { before, called } = scene
  const { action, choice } = scene.step
  const { server, leader, learner, from, to, client } = choice as Readonly<Record<string, never>>
  if (action === "HandleNotification") {
    const link = between(from, to)
    const [vote] = before.electionChannels[link] ?? []
    return (
      vote && {
        link,
        what: notificationWording(vote, called),
        isRoutine: before.peers[Number(to)]?.state !== "looking" && vote.state !== "looking",
      }
    )
  }
  if (packetActions.includes(action)) {
    const link = server === undefined ? between(learner, leader) : between(leaderOf(before, server), server)
    const [packet] = before.quorumChannels[link] ?? []
    return (
      packet && {
        link,
        what: packetWording(packet),
        isRoutine: isRoutine(packet, scene),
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
  return message && { link, what: sessionWording(message), isRoutine: false }
}

export const between = (from: number | null | undefined, to: number | undefined): LinkName =>
  linkName(serverProcess(from ?? 0), serverProcess(to ?? 0))

/** Proposals and commits for a learner that serves are routine, unless they do not fit. So is the response to UPTODATE. */
function isRoutine(packet: QuorumPacket, { before, after, step }: Scene): boolean {
  if (before.history.quorum.illegal.length < after.history.quorum.illegal.length) return false
  const { server = 0, leader = 0, learner = 0 } = step.choice as Readonly<Record<string, number>>
  if (isEpochAck(packet)) return before.peers[leader]?.learners[learner]?.phase === "upToDate"
  return ["PROPOSAL", "COMMIT", "INFORM"].includes(packet.kind) && before.peers[server]?.phase === "broadcast"
}

export const isEpochAck = (packet: QuorumPacket): boolean => packet.kind === "ACK" && counterOf(packet.zxid) === 0
