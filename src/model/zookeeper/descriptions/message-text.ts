import type { Message } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { joinWithAnd } from "../../story-parts.ts"
import type { Result } from "../data/operations.ts"
import { counterOf, epochOf } from "../data/zxid.ts"
import type { ZkMessage } from "../messages.ts"
import type { Notification, QuorumPacket } from "../peer/messages.ts"
import { zxidText } from "./words.ts"

/** A message in words. Its name has what tells it from its neighbours: `ACK 1:3`. */
export type Wording = Pick<Message, "name" | "content">

/** `DIFF 1:3`, `a request (getData /shared)`. The names of packets need no article. */
export function wordingText({ name, content }: Wording): string {
  const text = content ? `${name} (${content})` : name
  if (/^[A-Z]/.test(name)) return text
  return /^[aeiou]/.test(name) ? `an ${text}` : `a ${text}`
}

/** A packet between a leader and a learner, by its name in ZooKeeper. */
export function packetWording(packet: QuorumPacket): Wording {
  const name = packet.kind
  switch (name) {
    case "FOLLOWERINFO":
    case "OBSERVERINFO":
      return { name, content: `accepted epoch ${packet.acceptedEpoch}` }
    case "ACKEPOCH": {
      const epoch = packet.currentEpoch === null ? "accepted earlier" : `current epoch ${packet.currentEpoch}`
      return { name, content: `${epoch}, ${zxidText(packet.lastZxid)}` }
    }
    case "ACK":
      return {
        name: `ACK ${counterOf(packet.zxid) === 0 ? `of epoch ${epochOf(packet.zxid)}` : zxidText(packet.zxid)}`,
      }
    case "LEADERINFO":
      return { name, content: `epoch ${packet.epoch}` }
    case "DIFF":
    case "TRUNC":
    case "SNAP":
    case "COMMIT":
      return { name: `${name} ${zxidText(packet.zxid)}` }
    case "PROPOSAL":
    case "INFORM":
      return { name: `${name} ${zxidText(packet.txn.zxid)}` }
    case "HISTORY":
      return { name: `history up to ${zxidText(packet.log.at(-1)?.zxid ?? packet.snapshotZxid)}` }
    case "REQUEST":
    case "SYNC":
    case "REVALIDATE":
      return { name, content: `for ${formatProcess(packet.client)}` }
    default:
      return { name }
  }
}

/** A notification of an election. A server that no longer looks sends the result of its election. */
export function notificationWording({ state, round, vote }: Notification, called: string): Wording {
  if (vote === null) return { name: "query about who leads" }
  const sender = state === "looking" ? "" : `${state}, `
  const content = `${sender}round ${round}, epoch ${vote.epoch}, ${zxidText(vote.zxid)}`
  return { name: `vote for ${called} ${vote.leader}`, content }
}

/** A message between a client and a server. */
export function sessionWording(message: ZkMessage): Wording {
  switch (message.kind) {
    case "ConnectRequest": {
      const session = message.session === null ? "a new session" : `session ${zxidText(message.session)}`
      return { name: "connect request", content: session }
    }
    case "ConnectResponse":
      return { name: "connect response", content: `session ${zxidText(message.session)}` }
    case "Request":
      return { name: "request", content: joinWithAnd(message.operations.map(({ op }) => op)) }
    case "Response":
      return {
        name: "response",
        content: [`as of ${zxidText(message.zxid)}`, ...remarksOn(message.results)].join(", "),
      }
    case "WatchEvent":
      return { name: "watch event", content: `${message.event.type} ${message.event.path}` }
    case "Expired":
      return { name: "notice that the session has expired" }
  }
}

/** The errors in a response, and the owners of ephemeral nodes that it has read. */
const remarksOn = (results: readonly Result[]): readonly string[] =>
  results.flatMap((result) => {
    if (!result.ok) return [result.error]
    return result.ephemeralOwner ? [`${result.path} belongs to session ${zxidText(result.ephemeralOwner)}`] : []
  })
