import type { Image, Symmetry } from "../../../engine/model.ts"
import type { ZabConfig } from "./config.ts"
import { channelName, type ZabMessage } from "./messages.ts"
import {
  type ReceivedFrom,
  type Recorder,
  type ServerId,
  serverIds,
  type Txn,
  type ZabServer,
  type ZabState,
} from "./state.ts"

const imagesOf = (ids: readonly ServerId[], image: Image): ServerId[] =>
  ids.map((id) => image(id)).sort((a, b) => a - b)

const historyImage = (history: readonly Txn[], image: Image): Txn[] =>
  history.map((txn) => ({ ...txn, ackSid: imagesOf(txn.ackSid, image) }))

function receivedImage<About extends object>(
  received: ReceivedFrom<About>,
  image: Image,
  about = (one: About): About => one,
) {
  return Object.fromEntries(
    Object.entries(received).map(([sid, one]) => [image(Number(sid)), about(one)]),
  ) as ReceivedFrom<About>
}

type Fields = { readonly [Field in keyof ZabServer]?: (value: ZabServer[Field], image: Image) => ZabServer[Field] }

/** The fields of a server that contain server ids. */
const fields: Fields = {
  history: historyImage,
  connectInfo: (leader, image) => image(leader),
  learners: imagesOf,
  cepochRecv: (received, image) => receivedImage(received, image),
  ackeRecv: (received, image) =>
    receivedImage(received, image, (one) => ({ ...one, peerHistory: historyImage(one.peerHistory, image) })),
  ackldRecv: (received, image) => receivedImage(received, image),
}

/** Renames the servers in a part of a server's state. */
function serverImage(part: ZabServer, image: Image): ZabServer {
  const renamed = Object.entries(part).map(([name, value]) => {
    const rename = fields[name as keyof ZabServer] as ((value: unknown, image: Image) => unknown) | undefined
    return [name, rename === undefined ? value : rename(value, image)]
  })
  return Object.fromEntries(renamed)
}

const messageImage = (message: ZabMessage, image: Image): ZabMessage =>
  "mhistory" in message ? { ...message, mhistory: historyImage(message.mhistory, image) } : message

function channelImage(name: string, image: Image): string {
  const [from, to] = name.split(">").map((id) => image(Number(id)))
  return channelName(from as ServerId, to as ServerId)
}

function recorderImage(part: Recorder, image: Image): Recorder {
  if (part.pc === undefined) return part
  const [name, ...servers] = part.pc
  return { ...part, pc: [name, ...servers.map((server) => image(server))] }
}

const idImage = (id: string, image: Image): string => String(image(Number(id)))

/** All servers behave the same: the oracle can choose any of them, and no action compares two ids. */
export const serversAreAlike = (config: Pick<ZabConfig, "servers">): Symmetry<ZabState> => ({
  of: "servers",
  members: serverIds(config),
  renaming: {
    servers: { entry: idImage, value: serverImage },
    leaderOracle: { whole: (server, image) => image(server) },
    msgs: { entry: channelImage, value: (channel, image) => channel.map((message) => messageImage(message, image)) },
    recorder: { whole: recorderImage },
    proposalMsgsLog: { entry: idImage },
    epochLeader: { value: imagesOf },
  },
})
