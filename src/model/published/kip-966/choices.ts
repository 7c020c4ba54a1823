import type { Kip966ElectedLeader } from "./partition-change.ts"
import { brokerIds, type Kip966BrokerId } from "./state.ts"

export interface Kip966BrokerChoice {
  readonly broker: Kip966BrokerId
}

/** A broker, and the leader that the controller elects in the same step. */
export interface BrokerAndLeaderChoice extends Kip966BrokerChoice {
  readonly elected: Kip966ElectedLeader
}

/** A broker that acts, and another one. */
export interface BrokerPairChoice extends Kip966BrokerChoice {
  readonly other: Kip966BrokerId
}

type Sizes = { readonly brokers: number }

export const eachBroker = (config: Sizes): readonly Kip966BrokerChoice[] =>
  brokerIds(config).map((broker) => ({ broker }))

export const eachLeader = (config: Sizes): readonly Kip966ElectedLeader[] => [null, ...brokerIds(config)]

export const eachBrokerAndLeader = (config: Sizes): readonly BrokerAndLeaderChoice[] =>
  eachBroker(config).flatMap(({ broker }) => eachLeader(config).map((elected) => ({ broker, elected })))

export const eachTwo = (config: Sizes): readonly BrokerPairChoice[] =>
  eachBroker(config).flatMap(({ broker }) =>
    brokerIds(config)
      .filter((other) => other !== broker)
      .map((other) => ({ broker, other })),
  )
