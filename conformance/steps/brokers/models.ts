/** The clusters whose random runs are compared, and how often those runs take each action. */

import { kraftSystem } from "../../../properties/systems/kraft.ts"
import type { Model } from "../../../src/engine/index.ts"
import {
  type KraftCluster,
  type KraftClusterConfig,
  kraftClusterConfig,
  noKraftBudgets,
} from "../../../src/model/kraft/index.ts"
import { quorumBehaviour } from "../../../src/model/kraft/quorum/behaviour.ts"
import { splitWords } from "../../../src/model/schedule.ts"
import { listOtherRules, type OtherRule } from "../other-rules.ts"
import { WeightedRuns, type Weights } from "../weighted-runs.ts"

type Settings = Readonly<Record<string, unknown>>

interface Cluster {
  readonly kafka: Settings
  readonly kraft?: Settings
  readonly start: string
  /** Beside `everyday`. */
  readonly budgets: Settings
}

/** The weights limit these, and no run spends them. */
const plenty = (names: string): Settings => Object.fromEntries(splitWords(names).map((name) => [name, 99]))

const everyday = plenty(`records brokerCrashes sessionExpiries slowFollowers cuts preferredElections configsAltered
  controllerFailovers`)

const topic = (replicationFactor: number, minInsyncReplicas: number, more: Settings = {}): Settings => ({
  partitions: 1,
  replicationFactor,
  minInsyncReplicas,
  ...more,
})

export const clusters = {
  replication: {
    kafka: { topics: { orders: topic(3, 2) } },
    start: "restarted",
    budgets: plenty("offsetLookups controlledShutdowns lostTails lateFencings"),
  },
  retention: {
    kafka: { topics: { orders: topic(3, 1) }, offsetReset: "earliest" },
    start: "settled",
    budgets: plenty("retentions recordDeletions lostTails lostDisks uncleanElections"),
  },
  idempotence: {
    kafka: {
      brokers: 2,
      producer: "idempotent",
      produceRequests: 3,
      pipelining: true,
      topics: { orders: topic(2, 1) },
    },
    start: "settled",
    budgets: plenty("uncleanElections lateFencings retentions lostTails"),
  },
  reassignment: {
    kafka: { spareBrokers: 1, consumer: "idle", topics: { orders: topic(2, 2) } },
    start: "settled",
    budgets: {
      ...plenty(
        "reassignments freeReassignments replicasRemoved controlledShutdowns uncleanElections registrationsRepeated",
      ),
      brokersAdded: 1,
      brokersRemoved: 1,
    },
  },
  topics: {
    kafka: { topics: { orders: topic(2, 2, { expandsTo: 2 }), payments: topic(2, 1, { exists: false }) } },
    start: "settled",
    budgets: plenty(
      "topicsCreated missingTopicsCreated topicsDeleted topicsExpanded snapshotsLoaded offsetLookups lostTails",
    ),
  },
  rebalance: {
    kafka: { autoLeaderRebalance: true, consumer: "idle", topics: { orders: topic(3, 2, { partitions: 2 }) } },
    start: "returning",
    budgets: plenty("controlledShutdowns"),
  },
  disks: {
    kraft: { directoryAssignment: "reported" },
    kafka: { consumer: "idle", topics: { orders: topic(2, 1, { partitions: 2 }) } },
    start: "settled",
    budgets: { diskFailures: 2, ...plenty("reassignments lostDisks controlledShutdowns topicsCreated topicsDeleted") },
  },
  unclean: {
    kraft: { eligibleLeaderReplicas: "off" },
    kafka: { uncleanElection: "on", producer: "retries", consumerReplica: "follower", topics: { orders: topic(3, 2) } },
    start: "returning",
    budgets: plenty("controlledShutdowns lostDisks reassignments registrationsRepeated snapshotsLoaded"),
  },
  mixed: {
    kafka: { brokers: 4, clients: 2, producer: "idempotent", topics: { orders: topic(3, 2), payments: topic(1, 1) } },
    start: "restarted",
    budgets: {
      ...plenty(`controlledShutdowns lostTails lostDisks retentions recordDeletions reassignments replicasRemoved
        uncleanElections lateFencings registrationsRepeated snapshotsLoaded topicsCreated topicsDeleted`),
      brokersRemoved: 1,
    },
  },
  growth: {
    kraft: { directoryAssignment: "reported" },
    kafka: {
      uncleanElection: "on",
      consumer: "idle",
      topics: { orders: topic(2, 2, { exists: false, expandsTo: 2 }) },
    },
    start: "settled",
    budgets: {
      ...plenty("topicsCreated topicsExpanded lostTails reassignments replicasRemoved snapshotsLoaded recordDeletions"),
      diskFailures: 1,
    },
  },
  wide: {
    kafka: { brokers: 5, consumerReplica: "follower", topics: { orders: topic(4, 3), payments: topic(3, 3) } },
    start: "restarted",
    budgets: plenty(
      "controlledShutdowns lostTails lostDisks reassignments lateFencings offsetLookups uncleanElections",
    ),
  },
  pair: {
    kraft: { directoryAssignment: "reported" },
    kafka: {
      brokers: 2,
      spareBrokers: 1,
      clients: 2,
      offsetReset: "earliest",
      topics: { orders: topic(2, 2, { partitions: 2 }), payments: topic(1, 1) },
    },
    start: "returning",
    budgets: {
      ...plenty("controlledShutdowns lostTails reassignments recordDeletions offsetLookups uncleanElections"),
      brokersAdded: 1,
      diskFailures: 1,
    },
  },
  consumers: {
    kraft: { eligibleLeaderReplicas: "off" },
    kafka: {
      brokers: 4,
      clients: 2,
      producer: "retries",
      offsetReset: "earliest",
      topics: { orders: topic(3, 1), payments: topic(2, 2) },
    },
    start: "returning",
    budgets: plenty("retentions lostTails controlledShutdowns offsetLookups replicasRemoved lateFencings"),
  },
  lagging: {
    kafka: {
      consumerReplica: "follower",
      flushesEveryRecord: true,
      offsetReset: "earliest",
      producer: "idempotent",
      topics: { orders: topic(3, 1) },
    },
    start: "settled",
    budgets: plenty("retentions recordDeletions registrationsRepeated lostTails uncleanElections"),
  },
} as const satisfies Record<string, Cluster>

export type ClusterName = keyof typeof clusters

/** Those of brokers, clients and the controller. */
export const listBrokerRules = (): readonly OtherRule[] =>
  listOtherRules(kraftSystem).filter(({ group, name }) => /^(kafka|kraft)$/.test(group) && !(name in quorumBehaviour))

/** `rules` replaces current rules. */
export function configOf(name: ClusterName, rules: readonly OtherRule[] = []): KraftClusterConfig {
  const { kafka, kraft, start, budgets }: Cluster = clusters[name]
  const rulesOf = (group: string): Settings =>
    Object.fromEntries(rules.filter((rule) => rule.group === group).map((rule) => [rule.name, rule.value]))
  return kraftClusterConfig.parse({
    kraft: { ...kraft, ...rulesOf("kraft") },
    kafka: { ...kafka, ...rulesOf("kafka") },
    start,
    budgets: { ...noKraftBudgets, ...everyday, ...budgets },
  })
}

const weightsByKind = { protocol: 48, healing: 16, workload: 2, fault: 1 }

const otherWeights: Weights = {
  Produce: 16,
  HandleFetch: 96,
  HandleFetchResponse: 96,
  ReadMetadata: 96,
  RequestMetadata: 12,
  Consume: 16,
  RetryFetch: 16,
  ShrinkIsrOfSlowFollower: 4,
  RestartBrokerWithoutTail: 6,
  RestartBrokerWithoutDisk: 3,
  RegisterBeforeFencing: 16,
  ElectUncleanLeader: 6,
  CreateTopic: 16,
  ElectPeriodically: 96,
  ShrinkIsrJointly: 192,
  StopWithoutController: 96,
  ElectPreferredLeader: 6,
  CutLink: 2,
  HealLink: 8,
  CancelReassignment: 4,
}

/** Long, because a cluster takes many steps to start. */
const stepsInRun = 250

/** So long is one kind of step slow, and others overtake it. */
const stepsInPhase = 40

export function randomRunsOf(model: Model<KraftCluster>): WeightedRuns<KraftCluster> {
  const weights = model.actions.map(({ name, kind }) => [name, otherWeights[name] ?? weightsByKind[kind]])
  return new WeightedRuns(model, Object.fromEntries(weights), stepsInRun, stepsInPhase)
}
