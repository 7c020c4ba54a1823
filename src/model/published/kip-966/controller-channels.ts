import type { Kip966BrokerChoice } from "./choices.ts"
import { type Kip966Channel, type Kip966MessageType, pending } from "./messages.ts"
import { brokerIds, type Kip966BrokerId, type Kip966State } from "./state.ts"

/** The channel of one type of message for each broker. */
type ChannelOf<Type extends Kip966MessageType> = (broker: Kip966BrokerId) => Kip966Channel<Type>

export const toController =
  <Type extends Kip966MessageType>(type: Type): ChannelOf<Type> =>
  (broker) => ({ type, from: broker, to: "controller" })

export const fromController =
  <Type extends Kip966MessageType>(type: Type): ChannelOf<Type> =>
  (broker) => ({ type, from: "controller", to: broker })

/** One of the messages in the channel of a broker, counted from 0. */
export interface PendingMessageChoice extends Kip966BrokerChoice {
  readonly nth: number
}

/** Every message that is on its way in one of these channels. */
export const eachPending =
  (config: { readonly brokers: number }, channelOf: ChannelOf<Kip966MessageType>) =>
  (state: Pick<Kip966State, "messages">): readonly PendingMessageChoice[] =>
    brokerIds(config).flatMap((broker) => pending(state, channelOf(broker)).map((_, nth) => ({ broker, nth })))
