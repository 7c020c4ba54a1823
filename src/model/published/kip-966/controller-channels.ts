import type { OfBroker } from "./choices.ts"
import { type Channel, type MessageType, pending } from "./messages.ts"
import { type BrokerId, brokerIds, type Kip966State } from "./state.ts"

/** The channel of one type of message for each broker. */
type ChannelOf<Type extends MessageType> = (broker: BrokerId) => Channel<Type>

export const toController =
  <Type extends MessageType>(type: Type): ChannelOf<Type> =>
  (broker) => ({ type, from: broker, to: "controller" })

export const fromController =
  <Type extends MessageType>(type: Type): ChannelOf<Type> =>
  (broker) => ({ type, from: "controller", to: broker })

/** One of the messages in the channel of a broker, counted from 0. */
export interface OfMessage extends OfBroker {
  readonly nth: number
}

/** Every message that is on its way in one of these channels. */
export const eachPending =
  (config: { readonly brokers: number }, channelOf: ChannelOf<MessageType>) =>
  (state: Pick<Kip966State, "messages">): readonly OfMessage[] =>
    brokerIds(config).flatMap((broker) => pending(state, channelOf(broker)).map((_, nth) => ({ broker, nth })))
