import { type ConfigOf, defineScenario, type Rules, type StateOf, type TypedScenario } from "quorate"

/** The state of a cluster in either mode. Functions such as `votesOf` and `logOf` read both. */
export type State = StateOf<"cluster"> | StateOf<"kraft">

/** A model, and the built-in properties of its mode. */
export interface Cluster extends Pick<TypedScenario<State>, "model" | "properties"> {
  readonly mode: "ZooKeeper" | "KRaft"
}

/** What a twin breaks: a rule that it replaces with a function, or a behaviour that it selects by name. */
type Bug<Name extends "cluster" | "kraft", Section extends keyof ConfigOf<Name>> = {
  readonly rules?: Rules
} & Pick<ConfigOf<Name>, Section>

const kafka = {
  brokers: 3,
  acks: "all",
  consumer: "idle",
  topics: {
    orders: { replicationFactor: 3, minInsyncReplicas: 2 },
    payments: { replicationFactor: 2, minInsyncReplicas: 1, exists: false },
  },
} as const

/** How often each may happen in one run. `cuts` are network partitions. Recovery has no limit. */
const budgets = { records: 4, brokerCrashes: 2, cuts: 2, topicsCreated: 1, topicsDeleted: 1 }

/** Runs begin in a healthy cluster. Client messages and checkpoints are handled at once, which leaves more steps for the servers. */
const timing = { start: "settled", prompt: ["clients", "checkpoints"] } as const

/** Three brokers and three ZooKeeper servers. */
export function withZooKeeper(bug: Bug<"cluster", "kafka"> = {}): Cluster {
  const { model, properties } = defineScenario({
    model: "cluster",
    config: {
      ...timing,
      kafka: { ...kafka, ...bug.kafka },
      zookeeper: { servers: 3 },
      budgets: { ...budgets, serverCrashes: 4 },
    },
    otherBudgets: 0,
    rules: bug.rules ?? {},
  })
  return { mode: "ZooKeeper", model, properties } as Cluster
}

/** Three brokers and three KRaft controllers. */
export function withKRaft(bug: Bug<"kraft", "kraft"> = {}): Cluster {
  const { model, properties } = defineScenario({
    model: "kraft",
    config: {
      ...timing,
      kafka,
      kraft: { grain: "raft", controllers: 3, ...bug.kraft },
      budgets: { ...budgets, controllerCrashes: 2, electionTimeouts: 2, snapshotsLoaded: 4 },
    },
    otherBudgets: 0,
    rules: bug.rules ?? {},
  })
  return { mode: "KRaft", model, properties } as Cluster
}
