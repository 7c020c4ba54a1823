import { formatProcess } from "../../network/descriptions.ts"
import { linkName, splitLink } from "../../network/state.ts"
import { joinWithAnd } from "../../story-parts.ts"
import { serverProcess } from "../state.ts"
import { notificationWording, packetWording, wordingText } from "./message-text.ts"
import { between, isEpochAck } from "./messages.ts"
import { nameOf, type Scene, zxidText } from "./words.ts"

/** The response of a server that has its leader to one that still looks for it. */
export function answerNews({ before, after, step, called }: Scene, id: number): readonly string[] {
  const { from, to } = step.choice as { readonly from: number; readonly to: number }
  if (step.action !== "HandleNotification" || to !== id || before.peers[id]?.state === "looking") return []
  const [answer] = after.electionChannels[between(id, from)] ?? []
  const isNew = answer !== undefined && answer !== before.electionChannels[between(id, from)]?.[0]
  return isNew ? [`responds with ${wordingText(notificationWording(answer, called))}`] : []
}

/** The responses that a server gave to requests of its clients. */
export const responseNews = ({ before, after }: Scene, id: number): readonly string[] =>
  Object.keys(after.zkClients).flatMap((client) => {
    const link = linkName(serverProcess(id), client)
    return (after.zkChannels[link] ?? []).flatMap((message) =>
      message.kind === "Response" && !before.zkChannels[link]?.includes(message)
        ? [`responds to ${formatProcess(client)} as of ${zxidText(message.zxid)}`]
        : [],
    )
  })

/** The packets that acknowledge something, or begin to synchronise a learner. Others are named when they arrive. */
const weighty = ["ACK", "DIFF", "TRUNC", "SNAP", "HISTORY", "REQUEST", "SYNC"]

/** The packets that a server sent in a step. */
export function sendingNews({ before, after, called }: Scene, id: number): readonly string[] {
  return Object.entries(after.quorumChannels).flatMap(([link, packets]) => {
    const { from, to } = splitLink(link)
    const sent = packets
      .filter((packet) => !before.quorumChannels[link]?.includes(packet))
      .filter((packet) => !isEpochAck(packet) || after.peers[id]?.phase !== "broadcast")
    if (from !== serverProcess(id) || !sent.some(({ kind }) => weighty.includes(kind))) return []
    return [`sends ${joinWithAnd(sent.map(packetWording).map(wordingText))} to ${nameOf(to, called)}`]
  })
}
