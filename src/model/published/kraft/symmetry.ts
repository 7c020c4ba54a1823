import type { Image, Symmetry } from "../../../engine/model.ts"
import type { KraftConfig } from "./config.ts"
import { type Bag, type FetchRequest, type KraftMessage, nameOf } from "./messages.ts"
import { type KraftServer, type KraftState, serverIds } from "./state.ts"

const idImage = (id: string, image: Image): string => String(image(Number(id)))

const fetchImage = (request: FetchRequest, image: Image): FetchRequest => ({
  ...request,
  msource: image(request.msource),
  mdest: image(request.mdest),
})

function messageImage(message: KraftMessage, image: Image): KraftMessage {
  const renamed = { ...message, msource: image(message.msource), mdest: image(message.mdest) }
  if (renamed.mtype === "RequestVoteResponse") return { ...renamed, mleader: image(renamed.mleader) }
  if (renamed.mtype !== "FetchResponse") return renamed
  return { ...renamed, mleader: image(renamed.mleader), correlation: fetchImage(renamed.correlation, image) }
}

/** Messages mention servers in their names too. */
const bagImage = (bag: Bag, image: Image): Bag =>
  Object.fromEntries(
    Object.values(bag).map(({ count, message }) => {
      const renamed = messageImage(message, image)
      return [nameOf(renamed), { count, message: renamed }]
    }),
  )

/** All ids in the name of a channel are those of servers. */
const channelImage = (channel: string, image: Image): string => channel.replace(/\d+/g, (id) => idImage(id, image))

/** Renames the servers in a part of a server's state. */
const serverImage = (part: KraftServer, image: Image): KraftServer => ({
  ...part,
  ...("votedFor" in part && { votedFor: image(part.votedFor) }),
  ...("leader" in part && { leader: image(part.leader) }),
  ...(part.pendingFetch && { pendingFetch: fetchImage(part.pendingFetch, image) }),
  ...(part.votesGranted && { votesGranted: part.votesGranted.map((id) => image(id)).sort((a, b) => a - b) }),
  ...(part.endOffset && {
    endOffset: Object.fromEntries(Object.entries(part.endOffset).map(([id, offset]) => [idImage(id, image), offset])),
  }),
})

/** All servers behave the same, and no action compares two ids. */
export const serversAreAlike = (config: Pick<KraftConfig, "servers">): Symmetry<KraftState> => ({
  of: "servers",
  members: serverIds(config),
  renaming: {
    servers: { entry: idImage, value: serverImage },
    messages: { entry: channelImage, value: bagImage },
  },
})
