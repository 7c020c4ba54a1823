import type { InFlightMessage } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import type { ZkResult } from "../data/operations.ts"
import { counterOf, epochOf } from "../data/zxid.ts"
import type { ZkMessage } from "../messages.ts"
import type { Notification, QuorumPacket } from "../peer/messages.ts"
import { formatZxid } from "./format.ts"

/** A message in words. Its name has what tells it from its neighbours: `ACK 1:3`. */
export type MessageLabel = Pick<InFlightMessage, "name" | "content">

/** `DIFF 1:3`, `a request (getData /shared)`. The names of packets need no article. */
export function formatLabel({ name, content }: MessageLabel): string {
  const text = content ? `${name} (${content})` : name
  if (/^[A-Z]/.test(name)) return text
  return /^[aeiou]/.test(name) ? `an ${text}` : `a ${text}`
}

/** A packet between a leader and a learner, by its name in ZooKeeper. */
export function labelPacket(packet: QuorumPacket): MessageLabel {
  const name = packet.kind
  switch (name) {
    case "FOLLOWERINFO":
    case "OBSERVERINFO":
      return { name, content: `accepted epoch ${packet.acceptedEpoch}` }
    case "ACKEPOCH": {
      const epoch = packet.currentEpoch === null ? "accepted earlier" : `current epoch ${packet.currentEpoch}`
      return { name, content: `${epoch}, ${formatZxid(packet.lastZxid)}` }
    }
    case "ACK":
      return {
        name: `ACK ${counterOf(packet.zxid) === 0 ? `of epoch ${epochOf(packet.zxid)}` : formatZxid(packet.zxid)}`,
      }
    case "LEADERINFO":
      return { name, content: `epoch ${packet.epoch}` }
    case "DIFF":
    case "TRUNC":
    case "SNAP":
    case "COMMIT":
      return { name: `${name} ${formatZxid(packet.zxid)}` }
    case "PROPOSAL":
    case "INFORM":
      return { name: `${name} ${formatZxid(packet.txn.zxid)}` }
    case "HISTORY":
      return { name: `history up to ${formatZxid(packet.log.at(-1)?.zxid ?? packet.snapshotZxid)}` }
    case "REQUEST":
    case "SYNC":
    case "REVALIDATE":
      return { name, content: `for ${formatProcess(packet.client)}` }
    default:
      return { name }
  }
}

/** A notification of an election. A server that no longer looks sends the result of its election. */
export function labelNotification({ state, round, vote }: Notification, serverLabel: string): MessageLabel {
  if (vote === null) return { name: "query about who leads" }
  const sender = state === "looking" ? "" : `${state}, `
  const content = `${sender}round ${round}, epoch ${vote.epoch}, ${formatZxid(vote.zxid)}`
  return { name: `vote for ${serverLabel} ${vote.leader}`, content }
}

/** A message between a client and a server. */
export function labelSessionMessage(message: ZkMessage): MessageLabel {
  switch (message.kind) {
    case "ConnectRequest": {
      const session = message.session === null ? "a new session" : `session ${formatZxid(message.session)}`
      return { name: "connect request", content: session }
    }
    case "ConnectResponse":
      return { name: "connect response", content: `session ${formatZxid(message.session)}` }
    case "Request":
      return { name: "request", content: joinWithAnd(message.operations.map(({ op }) => op)) }
    case "Response":
      return {
        name: "response",
        content: [`as of ${formatZxid(message.zxid)}`, ...describeResults(message.results)].join(", "),
      }
    case "WatchEvent":
      return { name: "watch event", content: `${message.event.type} ${message.event.path}` }
    case "Expired":
      return { name: "notice that the session has expired" }
  }
}

/** The errors in a response, and the owners of ephemeral nodes that it has read. */
const describeResults = (results: readonly ZkResult[]): readonly string[] =>
  results.flatMap((result) => {
    if (!result.ok) return [result.error]
    return result.ephemeralOwner ? [`${result.path} belongs to session ${formatZxid(result.ephemeralOwner)}`] : []
  })
