import type { Zxid } from "../../zookeeper/data/zxid.ts"
import type { ServerId, Txn, ZabDraft, ZabState } from "./state.ts"

/** The fields of each type of message. */
interface Contents {
  readonly CEPOCH: { readonly mepoch: number }
  readonly NEWEPOCH: { readonly mepoch: number }
  readonly ACKEPOCH: { readonly mepoch: number; readonly mhistory: readonly Txn[] }
  readonly NEWLEADER: { readonly mepoch: number; readonly mhistory: readonly Txn[] }
  readonly ACKLD: { readonly mzxid: Zxid }
  readonly COMMITLD: { readonly mzxid: Zxid }
  readonly PROPOSE: { readonly mzxid: Zxid; readonly mdata: number }
  readonly ACK: { readonly mzxid: Zxid }
  readonly COMMIT: { readonly mzxid: Zxid }
}

export type MessageType = keyof Contents

/** A message of one type. */
export type Of<Type extends MessageType> = { readonly mtype: Type } & Contents[Type]

/** A message between servers. All names are those of the specification. */
export type ZabMessage = { readonly [Type in MessageType]: Of<Type> }[MessageType]

/** The channel from one server to another, such as `1>2`. */
export const channelName = (from: ServerId, to: ServerId): string => `${from}>${to}`

/** The next message that a server can receive from another one, or undefined. */
export const pending = ({ msgs }: Pick<ZabState, "msgs">, to: ServerId, from: ServerId): ZabMessage | undefined =>
  msgs[channelName(from, to)]?.[0]

/** Whether that message has this type. */
export const isPending = (state: Pick<ZabState, "msgs">, to: ServerId, from: ServerId, type: MessageType): boolean =>
  pending(state, to, from)?.mtype === type

export function send(draft: ZabDraft, from: ServerId, to: ServerId, message: ZabMessage): void {
  draft.msgs[channelName(from, to)]?.push(message as never)
}

/** Removes the oldest message from its channel. */
export function discard(draft: ZabDraft, from: ServerId, to: ServerId): void {
  draft.msgs[channelName(from, to)]?.shift()
}

/** Loses all messages on their way between two servers. */
export function clean({ msgs }: ZabDraft, a: ServerId, b: ServerId): void {
  empty(msgs, channelName(a, b))
  empty(msgs, channelName(b, a))
}

/** Loses all messages on their way to some servers. */
export function cleanInputBuffer({ msgs }: ZabDraft, servers: readonly ServerId[]): void {
  for (const name of Object.keys(msgs))
    if (servers.includes(Number(name.slice(name.indexOf(">") + 1)))) empty(msgs, name)
}

function empty(msgs: ZabDraft["msgs"], name: string): void {
  if (msgs[name] !== undefined) msgs[name] = []
}

/** Sends a message to some of a leader's learners, but not to the leader itself. */
export function broadcast(draft: ZabDraft, from: ServerId, to: readonly ServerId[], message: ZabMessage): void {
  const learners = draft.servers[from]?.learners ?? []
  for (const learner of to) if (learner !== from && learners.includes(learner)) send(draft, from, learner, message)
}
