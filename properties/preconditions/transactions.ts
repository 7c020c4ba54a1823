import type { TransactionRules } from "../../src/model/transactions/config.ts"
import type { OneLogConfig } from "../../src/model/transactions/one-log/config.ts"
import type { AnyClusterConfig } from "../kafka/stored-partitions.ts"
import { clusterPrecondition } from "./cluster-facts.ts"
import { type AllowedEvents, readAllowedEvents } from "./events.ts"
import { groupPreconditions } from "./groups.ts"
import { deposesLeader, electsUncleanly } from "./leader-changes.ts"
import { definePrecondition, type Preconditions } from "./precondition.ts"

/** What the preconditions of transactions read of a configuration, whatever keeps the logs. */
interface Setup extends AllowedEvents {
  readonly rules: TransactionRules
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

const spansPartitions = ({ partitions, rules }: Setup): boolean => partitions > 1 && rules.recordsPerTransaction > 1

const readsCommitted = ({ rules }: Setup): boolean => rules.isolationLevel === "read_committed"

/** Whether the transactions of the first producer share an epoch. */
const keepsEpoch = ({ rules }: Setup): boolean =>
  [rules.version, rules.producers[0]?.protocol].includes("KIP-98") && rules.epochAfterTransaction === "kept"

/** The preconditions of the properties and goals of transactions. `setupOf` gives null for a cluster without transactions. */
function transactionPreconditions<Config>(setupOf: (config: Config) => Setup | null): Preconditions<Config> {
  const requires = (says: string, isMet: (setup: Setup) => boolean) =>
    definePrecondition<Config>(says, (config) => {
      const setup = setupOf(config)
      return setup !== null && isMet(setup)
    })
  const committedReads = requires("isolation.level=read_committed", readsCommitted)
  const aTransaction = requires("budgets.transactionsBegun", begins)
  return {
    ...groupPreconditions(requires),
    "one-outcome": committedReads,
    "only-committed-is-visible": committedReads,
    "stable-reads": committedReads,
    "a-transaction-is-committed": aTransaction,
    "a-transaction-is-aborted": aTransaction,
    "the-coordinator-aborts-a-transaction": requires(
      "a transaction, and a replacement producer or budgets.transactionTimeouts",
      (setup) => hasSuccessor(setup) || (begins(setup) && setup.has("transactionTimeouts")),
    ),
    "a-producer-is-fenced": requires("a transaction, and a replacement producer", hasSuccessor),
    "a-new-coordinator-finishes-a-transaction": requires(
      "a transaction, and a coordinator change",
      (setup) => begins(setup) && setup.changesCoordinator,
    ),
    "a-marker-is-repeated": requires(
      "a transaction, and a late marker that is appended, or a coordinator change between two markers",
      (setup) =>
        begins(setup) &&
        ((setup.has("lateMarkers") && setup.rules.repeatedMarker === "appended") ||
          (setup.changesCoordinator && spansPartitions(setup))),
    ),
    "a-producer-runs-out-of-epochs": requires(
      "as many transactions as transactions.maxEpoch, each with its own epoch",
      (setup) => begins(setup, setup.rules.maxEpoch) && !keepsEpoch(setup),
    ),
    "transactions-interleave": requires(
      "two transactional ids, and two transactions of two records",
      (setup) => new Set(idsOf(setup)).size > 1 && begins(setup, 2) && setup.rules.recordsPerTransaction > 1,
    ),
    "a-commit-is-partly-visible": requires(
      "read_committed, and a transaction that writes to two partitions",
      (setup) => readsCommitted(setup) && begins(setup) && spansPartitions(setup),
    ),
    "a-commit-is-not-visible-yet": requires(
      "read_committed, and a transaction after which the producer needs no new epoch",
      (setup) => readsCommitted(setup) && begins(setup) && setup.rules.epochAfterTransaction === "kept",
    ),
    "a-failed-commit-takes-effect": requires(
      "a transaction, a replacement producer, and budgets.lateRequests",
      (setup) => hasSuccessor(setup) && setup.has("lateRequests"),
    ),
    "offsets-have-gaps": requires("two transactions", (setup) => begins(setup, 2)),
    "a-late-request-ends-the-next-transaction": requires(
      "two transactions of the first producer with KIP-98, and budgets.lateRequests",
      (setup) => keepsEpoch(setup) && begins(setup, 2) && setup.has("lateRequests"),
    ),
    "an-aborted-record-is-visible": requires(
      "isolation.level=read_uncommitted, and a transaction",
      (setup) => !readsCommitted(setup) && begins(setup),
    ),
  }
}

export const oneLogPreconditions: Preconditions<OneLogConfig> = transactionPreconditions<OneLogConfig>((config) => {
  const events = readAllowedEvents(config, [])
  return {
    ...events,
    rules: config.transactions,
    partitions: config.kafka.partitions,
    changesCoordinator: events.has("coordinatorChanges"),
  }
})

/** The same in a cluster with replicas. Another coordinator needs another replica of its log. */
const sharedPreconditions: Preconditions<AnyClusterConfig> = transactionPreconditions<AnyClusterConfig>((config) => {
  const { transactions: rules, kafka } = config
  if (rules === undefined) return null
  const events = readAllowedEvents({ budgets: config.budgets }, [])
  const { replicas, replicationFactor = replicas?.[0]?.length ?? kafka.brokers } = rules.stateTopic
  return {
    ...events,
    rules,
    partitions: Object.values(kafka.topics).reduce((sum, { exists, partitions }) => sum + (exists ? partitions : 0), 0),
    changesCoordinator: replicationFactor > 1 && events.has("sessionExpiries", "brokerCrashes", "controlledShutdowns"),
  }
})

export const replicatedPreconditions: Preconditions<AnyClusterConfig> = {
  ...sharedPreconditions,
  "an-unclean-election-loses-a-marker": clusterPrecondition("transactions, and unclean elections", electsUncleanly),
  "a-deposed-coordinator-answers": clusterPrecondition(
    "transactions, and a leader that is deposed while running",
    deposesLeader,
  ),
}
