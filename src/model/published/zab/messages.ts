import type { Zxid } from "../../zookeeper/data/zxid.ts"
import type { ZabDraft, ZabServerId, ZabState, ZabTxn } from "./state.ts"

/** The fields of each type of message. */
interface Contents {
  readonly CEPOCH: { readonly mepoch: number }
  readonly NEWEPOCH: { readonly mepoch: number }
  readonly ACKEPOCH: { readonly mepoch: number; readonly mhistory: readonly ZabTxn[] }
  readonly NEWLEADER: { readonly mepoch: number; readonly mhistory: readonly ZabTxn[] }
  readonly ACKLD: { readonly mzxid: Zxid }
  readonly COMMITLD: { readonly mzxid: Zxid }
  readonly PROPOSE: { readonly mzxid: Zxid; readonly mdata: number }
  readonly ACK: { readonly mzxid: Zxid }
  readonly COMMIT: { readonly mzxid: Zxid }
}

export type ZabMessageType = keyof Contents

/** A message of one type. */
export type ZabMessageOf<Type extends ZabMessageType> = { readonly mtype: Type } & Contents[Type]

/** A message between servers. All names are those of the specification. */
export type ZabMessage = { readonly [Type in ZabMessageType]: ZabMessageOf<Type> }[ZabMessageType]

/** The channel from one server to another, such as `1>2`. */
export const channelName = (from: ZabServerId, to: ZabServerId): string => `${from}>${to}`

/** The next message that a server can receive from another one, or undefined. */
export const pending = ({ msgs }: Pick<ZabState, "msgs">, to: ZabServerId, from: ZabServerId): ZabMessage | undefined =>
  msgs[channelName(from, to)]?.[0]

/** Whether that message has this type. */
export const isPending = (
  state: Pick<ZabState, "msgs">,
  to: ZabServerId,
  from: ZabServerId,
  type: ZabMessageType,
): boolean => pending(state, to, from)?.mtype === type

export function send(draft: ZabDraft, from: ZabServerId, to: ZabServerId, message: ZabMessage): void {
  draft.msgs[channelName(from, to)]?.push(message as never)
}

/** Removes the oldest message from its channel. */
export function discard(draft: ZabDraft, from: ZabServerId, to: ZabServerId): void {
  draft.msgs[channelName(from, to)]?.shift()
}

/** Loses all messages on their way between two servers. */
export function clean({ msgs }: ZabDraft, a: ZabServerId, b: ZabServerId): void {
  empty(msgs, channelName(a, b))
  empty(msgs, channelName(b, a))
}

/** Loses all messages on their way to some servers. */
export function cleanInputBuffer({ msgs }: ZabDraft, servers: readonly ZabServerId[]): void {
  for (const name of Object.keys(msgs))
    if (servers.includes(Number(name.slice(name.indexOf(">") + 1)))) empty(msgs, name)
}

function empty(msgs: ZabDraft["msgs"], name: string): void {
  if (msgs[name] !== undefined) msgs[name] = []
}

/** Sends a message to some of a leader's learners, but not to the leader itself. */
export function broadcast(draft: ZabDraft, from: ZabServerId, to: readonly ZabServerId[], message: ZabMessage): void {
  const learners = draft.servers[from]?.learners ?? []
  for (const learner of to) if (learner !== from && learners.includes(learner)) send(draft, from, learner, message)
}
