import type { Rules } from "../../src/model/transactions/config.ts"
import type { OneLogConfig } from "../../src/model/transactions/one-log/config.ts"
import { clusterNeed, type KafkaConfig } from "./cluster-facts.ts"
import { type Events, eventsOf } from "./events.ts"
import { groupNeeds } from "./groups.ts"
import { deposesLeader, electsUncleanly } from "./leader-changes.ts"
import { type Needs, need } from "./need.ts"

/** What the preconditions of transactions read of a configuration, whatever keeps the logs. */
interface Setup extends Events {
  readonly rules: Rules
  /** The number of partitions that applications write records to. */
  readonly partitions: number
  /** Whether another broker can become the transaction coordinator. */
  readonly changesCoordinator: boolean
}

const idsOf = ({ rules }: Setup): readonly string[] =>
  rules.producers.map(({ transactionalId = rules.transactionalId }) => transactionalId)

const begins = ({ count }: Setup, transactions = 1): boolean => count("transactionsBegun") >= transactions

/** Whether a producer can start while an earlier one of its id is in a transaction. */
const hasSuccessor = (setup: Setup): boolean =>
  begins(setup) && setup.has("producerStarts") && new Set(idsOf(setup)).size < setup.rules.producers.length

const isWide = ({ partitions, rules }: Setup): boolean => partitions > 1 && rules.recordsPerTransaction > 1

const readsCommitted = ({ rules }: Setup): boolean => rules.isolationLevel === "read_committed"

/** Whether the transactions of the first producer share an epoch. */
const keepsEpoch = ({ rules }: Setup): boolean =>
  [rules.version, rules.producers[0]?.protocol].includes("KIP-98") && rules.epochAfterTransaction === "kept"

/** The preconditions of the properties and goals of transactions. `setupOf` gives null for a cluster without transactions. */
function transactionNeeds<Config>(setupOf: (config: Config) => Setup | null): Needs<Config> {
  const needs = (says: string, isMet: (setup: Setup) => boolean) =>
    need<Config>(says, (config) => {
      const setup = setupOf(config)
      return setup !== null && isMet(setup)
    })
  const committedReads = needs("isolation.level=read_committed", readsCommitted)
  const aTransaction = needs("budgets.transactionsBegun", begins)
  return {
    ...groupNeeds(needs),
    "one-outcome": committedReads,
    "only-committed-is-visible": committedReads,
    "stable-reads": committedReads,
    "a-transaction-is-committed": aTransaction,
    "a-transaction-is-aborted": aTransaction,
    "the-coordinator-aborts-a-transaction": needs(
      "a transaction, and a replacement producer or budgets.transactionTimeouts",
      (setup) => hasSuccessor(setup) || (begins(setup) && setup.has("transactionTimeouts")),
    ),
    "a-producer-is-fenced": needs("a transaction, and a replacement producer", hasSuccessor),
    "a-new-coordinator-finishes-a-transaction": needs(
      "a transaction, and a coordinator change",
      (setup) => begins(setup) && setup.changesCoordinator,
    ),
    "a-marker-is-repeated": needs(
      "a transaction, and a late marker that is appended, or a coordinator change between two markers",
      (setup) =>
        begins(setup) &&
        ((setup.has("lateMarkers") && setup.rules.repeatedMarker === "appended") ||
          (setup.changesCoordinator && isWide(setup))),
    ),
    "a-producer-runs-out-of-epochs": needs(
      "as many transactions as transactions.maxEpoch, each with its own epoch",
      (setup) => begins(setup, setup.rules.maxEpoch) && !keepsEpoch(setup),
    ),
    "transactions-interleave": needs(
      "two transactional ids, and two transactions of two records",
      (setup) => new Set(idsOf(setup)).size > 1 && begins(setup, 2) && setup.rules.recordsPerTransaction > 1,
    ),
    "a-commit-is-partly-visible": needs(
      "read_committed, and a transaction that writes to two partitions",
      (setup) => readsCommitted(setup) && begins(setup) && isWide(setup),
    ),
    "a-commit-is-not-visible-yet": needs(
      "read_committed, and a transaction after which the producer needs no new epoch",
      (setup) => readsCommitted(setup) && begins(setup) && setup.rules.epochAfterTransaction === "kept",
    ),
    "a-failed-commit-takes-effect": needs(
      "a transaction, a replacement producer, and budgets.lateRequests",
      (setup) => hasSuccessor(setup) && setup.has("lateRequests"),
    ),
    "offsets-have-gaps": needs("two transactions", (setup) => begins(setup, 2)),
    "a-late-request-ends-the-next-transaction": needs(
      "two transactions of the first producer with KIP-98, and budgets.lateRequests",
      (setup) => keepsEpoch(setup) && begins(setup, 2) && setup.has("lateRequests"),
    ),
    "an-aborted-record-is-visible": needs(
      "isolation.level=read_uncommitted, and a transaction",
      (setup) => !readsCommitted(setup) && begins(setup),
    ),
  }
}

export const needsOfTransactions: Needs<OneLogConfig> = transactionNeeds<OneLogConfig>((config) => {
  const events = eventsOf(config, [])
  return {
    ...events,
    rules: config.transactions,
    partitions: config.kafka.partitions,
    changesCoordinator: events.has("coordinatorChanges"),
  }
})

/** The same in a cluster with replicas. Another coordinator needs another replica of its log. */
const sharedNeeds: Needs<KafkaConfig> = transactionNeeds<KafkaConfig>((config) => {
  const { transactions: rules, kafka } = config
  if (rules === undefined) return null
  const events = eventsOf({ budgets: config.budgets }, [])
  const { replicationFactor = kafka.brokers } = rules.stateTopic
  return {
    ...events,
    rules,
    partitions: Object.values(kafka.topics).reduce((sum, { exists, partitions }) => sum + (exists ? partitions : 0), 0),
    changesCoordinator: replicationFactor > 1 && events.has("sessionExpiries", "brokerCrashes", "controlledShutdowns"),
  }
})

export const needsOnReplicas: Needs<KafkaConfig> = {
  ...sharedNeeds,
  "an-unclean-election-loses-a-marker": clusterNeed("transactions, and unclean elections", electsUncleanly),
  "a-deposed-coordinator-answers": clusterNeed(
    "transactions, and a leader that is deposed while running",
    deposesLeader,
  ),
}
