import type { Elected } from "./partition-change.ts"
import { type BrokerId, brokerIds } from "./state.ts"

export interface OfBroker {
  readonly broker: BrokerId
}

/** A broker, and the leader that the controller elects in the same step. */
export interface OfBrokerAndLeader extends OfBroker {
  readonly elected: Elected
}

/** A broker that acts, and another one. */
export interface OfTwo extends OfBroker {
  readonly other: BrokerId
}

type Sizes = { readonly brokers: number }

export const eachBroker = (config: Sizes): readonly OfBroker[] => brokerIds(config).map((broker) => ({ broker }))

export const eachLeader = (config: Sizes): readonly Elected[] => [null, ...brokerIds(config)]

export const eachBrokerAndLeader = (config: Sizes): readonly OfBrokerAndLeader[] =>
  eachBroker(config).flatMap(({ broker }) => eachLeader(config).map((elected) => ({ broker, elected })))

export const eachTwo = (config: Sizes): readonly OfTwo[] =>
  eachBroker(config).flatMap(({ broker }) =>
    brokerIds(config)
      .filter((other) => other !== broker)
      .map((other) => ({ broker, other })),
  )
