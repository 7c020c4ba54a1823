import { formatProcess } from "../../network/descriptions.ts"
import { linkName, splitLink } from "../../network/state.ts"
import { joinWithAnd } from "../../timeline-parts.ts"
import { serverProcess } from "../state.ts"
import { formatZxid, nameOf, type ZkStepContext } from "./format.ts"
import { formatLabel, labelNotification, labelPacket } from "./message-text.ts"
import { isEpochAck, linkBetween } from "./messages.ts"

/** The response of a server that has its leader to one that still looks for it. */
export function describeVoteReply({ before, after, step, serverLabel }: ZkStepContext, id: number): readonly string[] {
  const { from, to } = step.choice as { readonly from: number; readonly to: number }
  if (step.action !== "HandleNotification" || to !== id || before.peers[id]?.state === "looking") return []
  const [reply] = after.electionChannels[linkBetween(id, from)] ?? []
  const isNew = reply !== undefined && reply !== before.electionChannels[linkBetween(id, from)]?.[0]
  return isNew ? [`responds with ${formatLabel(labelNotification(reply, serverLabel))}`] : []
}

/** The responses that a server gave to requests of its clients. */
export const describeResponse = ({ before, after }: ZkStepContext, id: number): readonly string[] =>
  Object.keys(after.zkClients).flatMap((client) => {
    const link = linkName(serverProcess(id), client)
    return (after.zkChannels[link] ?? []).flatMap((message) =>
      message.kind === "Response" && !before.zkChannels[link]?.includes(message)
        ? [`responds to ${formatProcess(client)} as of ${formatZxid(message.zxid)}`]
        : [],
    )
  })

/** The packets that acknowledge something, or begin to synchronise a learner. Others are named when they arrive. */
const notablePackets = ["ACK", "DIFF", "TRUNC", "SNAP", "HISTORY", "REQUEST", "SYNC"]

/**
 * The packets that a server sent in a step. The ACK with which a learner responds to UPTODATE is left out. It looks like the ACK
 * of the epoch, but is sent in the phase `broadcast`.
 */
export function describeSending({ before, after, serverLabel }: ZkStepContext, id: number): readonly string[] {
  return Object.entries(after.quorumChannels).flatMap(([link, packets]) => {
    const { from, to } = splitLink(link)
    const sent = packets
      .filter((packet) => !before.quorumChannels[link]?.includes(packet))
      .filter((packet) => !isEpochAck(packet) || after.peers[id]?.phase !== "broadcast")
    if (from !== serverProcess(id) || !sent.some(({ kind }) => notablePackets.includes(kind))) return []
    return [`sends ${joinWithAnd(sent.map(labelPacket).map(formatLabel))} to ${nameOf(to, serverLabel)}`]
  })
}
