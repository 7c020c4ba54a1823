import { current } from "../../../engine/draft/index.ts"
import { memoizeOne, memoizeTwo } from "../../memoized.ts"
import type { BrokerSet, Kip966BrokerId, Kip966Draft, Kip966State, LogRecord } from "./state.ts"

export interface Kip966AlterPartitionRequest {
  readonly isr: BrokerSet
  /** The epoch of the leader and of each new member. It is 0 for the others. */
  readonly isrAndEpochs: Readonly<Record<Kip966BrokerId, number>>
  readonly leader: Kip966BrokerId
  readonly leaderEpoch: number
  readonly partitionEpoch: number
  readonly brokerEpoch: number
}

/** The epoch in which a log diverges, and where it ends. */
export interface Kip966EpochEnd {
  readonly epoch: number
  readonly offset: number
}

/**
 * The fields of each type of message. A broker registers with the epoch of its last registration, or with 0 after an unclean
 * stop. `metadataOffset` is the length of the controller's metadata log when the request arrived.
 */
export interface Kip966Messages {
  readonly RegisterBrokerRequest: { readonly brokerEpoch: number; readonly incarnationId: number }
  readonly RegisterBrokerResponse: {
    readonly brokerEpoch: number
    readonly incarnationId: number
    readonly metadataOffset: number
  }
  readonly AlterPartitionRequest: Kip966AlterPartitionRequest
  /** The new partition, or an error. Each response names its request. */
  readonly AlterPartitionResponse: {
    readonly request: Kip966AlterPartitionRequest
    readonly error: "IneligibleReplica" | "FencedLeaderEpoch" | null
    readonly partition: {
      readonly replicas: BrokerSet
      readonly isr: BrokerSet
      readonly leader: Kip966BrokerId | null
      readonly leaderEpoch: number
      readonly partitionEpoch: number
    } | null
  }
  readonly FetchRequest: {
    readonly brokerEpoch: number
    readonly leaderEpoch: number
    readonly fetchOffset: number
    readonly lastFetchedEpoch: number
  }
  readonly FetchResponse: {
    readonly error: "NotLeaderOrFollower" | "UnknownLeaderEpoch" | "FencedLeaderEpoch" | null
    readonly leaderEpoch: number
    readonly fetchOffset: number
    readonly divergingEpoch: Kip966EpochEnd | null
    readonly hwm: number
    readonly records: readonly LogRecord[]
  }
}

export type Kip966MessageType = keyof Kip966Messages
export type Kip966Message = Kip966Messages[Kip966MessageType]

/** A broker, or the controller. */
export type Kip966Node = Kip966BrokerId | "controller"

/** Where messages of one type are on their way, such as `FetchRequest 2>1`. */
export interface Kip966Channel<Type extends Kip966MessageType = Kip966MessageType> {
  readonly type: Type
  readonly from: Kip966Node
  readonly to: Kip966Node
}

const namesOf = memoizeOne((type: Kip966MessageType) =>
  memoizeTwo((from: Kip966Node, to: Kip966Node) => `${type} ${from}>${to}`),
)
const channelName = ({ type, from, to }: Kip966Channel): string => namesOf(type)(from, to)

/** The messages in a channel. */
export const pending = <Type extends Kip966MessageType>(
  { messages }: Pick<Kip966State, "messages">,
  channel: Kip966Channel<Type>,
): readonly Kip966Messages[Type][] => (messages[channelName(channel)] ?? []) as readonly Kip966Messages[Type][]

/** Sends a message. The same message cannot be on its way twice. */
export function send<Type extends Kip966MessageType>(
  draft: Kip966Draft,
  channel: Kip966Channel<Type>,
  message: Kip966Messages[Type],
): void {
  const name = channelName(channel)
  const others = current(draft.messages[name] ?? []) as readonly Kip966Message[]
  if (others.some((other) => formatMessage(other) === formatMessage(message))) return
  // A channel is a set, and its messages arrive in any order. Sorting makes equal sets equal states.
  draft.messages[name] = [...others, message].sort(byText) as never
}

/**
 * Removes a message from its channel, and returns it. Its name stays in `discarded`, so that `wasSent` can tell that a
 * request would be a repeat.
 */
export function receive<Type extends Kip966MessageType>(
  draft: Kip966Draft,
  channel: Kip966Channel<Type>,
  nth: number,
): Kip966Messages[Type] {
  const name = channelName(channel)
  const all = current(pending(draft as Kip966State, channel))
  const message = all[nth] as Kip966Messages[Type]
  draft.messages[name] = all.filter((other) => other !== message) as never
  draft.discarded[messageName(channel, message)] = true
  return message
}

/** Loses all messages in a channel. */
export function drop(draft: Kip966Draft, channel: Kip966Channel): void {
  while (pending(draft as Kip966State, channel).length > 0) receive(draft, channel, 0)
}

/** Whether this very message is on its way, or was. */
export const wasSent = <Type extends Kip966MessageType>(
  state: Pick<Kip966State, "messages" | "discarded">,
  channel: Kip966Channel<Type>,
  message: Kip966Messages[Type],
): boolean =>
  state.discarded[messageName(channel, message)] === true ||
  pending(state, channel).some((other) => formatMessage(other) === formatMessage(message))

const messageName = (channel: Kip966Channel, message: Kip966Message): string =>
  `${channelName(channel)} ${formatMessage(message)}`

const byText = (a: Kip966Message, b: Kip966Message): number => (formatMessage(a) < formatMessage(b) ? -1 : 1)

/** The fields of a message as text, by name: `brokerEpoch 2, leaderEpoch 1`. Different messages have different texts. */
export function formatMessage(part: unknown): string {
  if (typeof part !== "object" || part === null) return part === null ? "–" : String(part)
  if (Array.isArray(part)) return `[${part.map(formatMessage).join(" ")}]`
  let text = ""
  for (const name of Object.keys(part).sort())
    text += `${text === "" ? "" : ", "}${name} ${formatMessage(part[name as keyof typeof part])}`
  return `(${text})`
}
