import type { Image, Symmetry } from "../../../engine/model.ts"
import type { ZabConfig } from "./config.ts"
import { channelName, type ZabMessage } from "./messages.ts"
import {
  type ReceivedFrom,
  serverIds,
  type ZabRecorder,
  type ZabServer,
  type ZabServerId,
  type ZabState,
  type ZabTxn,
} from "./state.ts"

const renameIds = (ids: readonly ZabServerId[], image: Image): ZabServerId[] =>
  ids.map((id) => image(id)).sort((a, b) => a - b)

const renameHistory = (history: readonly ZabTxn[], image: Image): ZabTxn[] =>
  history.map((txn) => ({ ...txn, ackSid: renameIds(txn.ackSid, image) }))

function renameReceived<About extends object>(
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
  history: renameHistory,
  connectInfo: (leader, image) => image(leader),
  learners: renameIds,
  cepochRecv: (received, image) => renameReceived(received, image),
  ackeRecv: (received, image) =>
    renameReceived(received, image, (one) => ({ ...one, peerHistory: renameHistory(one.peerHistory, image) })),
  ackldRecv: (received, image) => renameReceived(received, image),
}

/** Renames the servers in a part of a server's state. */
function renameServer(part: ZabServer, image: Image): ZabServer {
  const renamed = Object.entries(part).map(([name, value]) => {
    const rename = fields[name as keyof ZabServer] as ((value: unknown, image: Image) => unknown) | undefined
    return [name, rename === undefined ? value : rename(value, image)]
  })
  return Object.fromEntries(renamed)
}

const renameMessage = (message: ZabMessage, image: Image): ZabMessage =>
  "mhistory" in message ? { ...message, mhistory: renameHistory(message.mhistory, image) } : message

function renameChannel(name: string, image: Image): string {
  const [from, to] = name.split(">").map((id) => image(Number(id)))
  return channelName(from as ZabServerId, to as ZabServerId)
}

/** The engine can pass one field of the recorder at a time. Only `pc`, the last action with its servers, contains ids. */
function renameRecorder(part: ZabRecorder, image: Image): ZabRecorder {
  if (part.pc === undefined) return part
  const [name, ...servers] = part.pc
  return { ...part, pc: [name, ...servers.map((server) => image(server))] }
}

const renameId = (id: string, image: Image): string => String(image(Number(id)))

/** All servers behave the same: the oracle can choose any of them, and no action compares two ids. */
export const serversAreAlike = (config: Pick<ZabConfig, "servers">): Symmetry<ZabState> => ({
  of: "servers",
  members: serverIds(config),
  renaming: {
    servers: { entry: renameId, value: renameServer },
    leaderOracle: { whole: (server, image) => image(server) },
    msgs: { entry: renameChannel, value: (channel, image) => channel.map((message) => renameMessage(message, image)) },
    recorder: { whole: renameRecorder },
    proposalMsgsLog: { entry: renameId },
    epochLeader: { value: renameIds },
  },
})
