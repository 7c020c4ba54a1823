import type { Image, Symmetry } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { type FetchRequest, type KraftSpecMessage, type MessageBag, nameOf } from "./messages.ts"
import { type KraftServer, type KraftState, serverIds } from "./state.ts"

const renameId = (id: string, image: Image): string => String(image(Number(id)))

const renameFetch = (request: FetchRequest, image: Image): FetchRequest => ({
  ...request,
  msource: image(request.msource),
  mdest: image(request.mdest),
})

function renameMessage(message: KraftSpecMessage, image: Image): KraftSpecMessage {
  const renamed = { ...message, msource: image(message.msource), mdest: image(message.mdest) }
  if (renamed.mtype === "RequestVoteResponse") return { ...renamed, mleader: image(renamed.mleader) }
  if (renamed.mtype !== "FetchResponse") return renamed
  return { ...renamed, mleader: image(renamed.mleader), correlation: renameFetch(renamed.correlation, image) }
}

/** Messages mention servers in their names too. */
const renameBag = (bag: MessageBag, image: Image): MessageBag =>
  Object.fromEntries(
    Object.values(bag).map(({ count, message }) => {
      const renamed = renameMessage(message, image)
      return [nameOf(renamed), { count, message: renamed }]
    }),
  )

/** All ids in the name of a channel are those of servers. */
const renameChannel = (channel: string, image: Image): string => channel.replace(/\d+/g, (id) => renameId(id, image))

/** Renames the servers in a part of a server's state. The engine can pass one field at a time, so any of them may be missing. */
const renameServer = (part: KraftServer, image: Image): KraftServer => ({
  ...part,
  ...("votedFor" in part && { votedFor: image(part.votedFor) }),
  ...("leader" in part && { leader: image(part.leader) }),
  ...(part.pendingFetch && { pendingFetch: renameFetch(part.pendingFetch, image) }),
  ...(part.votesGranted && { votesGranted: part.votesGranted.map((id) => image(id)).sort((a, b) => a - b) }),
  ...(part.endOffset && {
    endOffset: Object.fromEntries(Object.entries(part.endOffset).map(([id, offset]) => [renameId(id, image), offset])),
  }),
})

/** All servers behave the same, and no action compares two ids. */
export const serversAreAlike = (config: Pick<KraftConfig, "servers">): Symmetry<KraftState> => ({
  of: "servers",
  members: serverIds(config),
  renaming: {
    servers: { entry: renameId, value: renameServer },
    messages: { entry: renameChannel, value: renameBag },
  },
})
