import { noKraftBudgets } from "../../src/model/kraft/index.ts"
import type { MutantConfig, PropertyMutant } from "./mutant.ts"
import { fixedKraftRules, orders, withNonPreferredLeader } from "./small-clusters.ts"

/** A cluster with KRaft and one partition, and only these faults and changes. */
const smallConfig = (
  replicas: number,
  minInsyncReplicas: number,
  budgets: MutantConfig,
  more: MutantConfig = {},
): MutantConfig => ({
  kraft: fixedKraftRules,
  kafka: { brokers: 2, clients: 1, topics: orders(replicas, minInsyncReplicas) },
  start: "settled",
  inFlight: "kept",
  prompt: ["checkpoints"],
  ...more,
  budgets: { ...noKraftBudgets, ...budgets },
})

/** Mutants for the properties of a cluster with KRaft. */
export const kraftClusterMutants: readonly PropertyMutant[] = [
  {
    property: "answered-is-committed",
    system: "kraft",
    wrong: "the controller responds before a majority has its records",
    config: smallConfig(2, 1, { slowFollowers: 1, controllerFailovers: 1, records: 1 }),
    set: { "kraft.answers": "atOnce" },
  },
  {
    property: "isr-members-are-live",
    system: "kraft",
    wrong: "the controller accepts an ISR with a fenced broker (before KAFKA-13916)",
    config: smallConfig(2, 1, { sessionExpiries: 1, slowFollowers: 1, records: 1 }),
    set: { "kraft.isrEligibility": "unchecked" },
  },
  {
    property: "eligible-replicas-are-complete",
    system: "kraft",
    wrong: "replicas stay eligible when min.insync.replicas changes (KAFKA-16540)",
    config: smallConfig(2, 2, { brokerCrashes: 1, configsAltered: 1, records: 1 }),
    set: { "kraft.elrOnMinIsrChange": "kept" },
  },
  {
    property: "acknowledged-records-are-durable",
    system: "kraft",
    wrong: "a broker that has lost its unflushed records stays eligible",
    config: smallConfig(
      2,
      2,
      { records: 1, controlledShutdowns: 1, brokerCrashes: 1, lostTails: 1 },
      { prompt: ["clients", "control", "fetches", "checkpoints"] },
    ),
    set: { "kraft.uncleanStop": "unnoticed" },
  },
  {
    property: "eligible-replicas-are-apart",
    system: "kraft",
    wrong: "a replica that a reassignment removes stays eligible",
    config: smallConfig(1, 2, { reassignments: 1 }),
    set: { "kraft.elrAfterReassignment": "unchanged" },
  },
  {
    property: "leaders-wait-for-eligible-replicas",
    system: "kraft",
    wrong: "a leader applies an AlterPartition response before it learns of a larger min.insync.replicas",
    config: smallConfig(
      2,
      1,
      { slowFollowers: 1, configsAltered: 1, records: 1 },
      { prompt: ["clients", "checkpoints"] },
    ),
    set: { "kraft.isrAnswers": "atOnce" },
  },
  {
    property: "eligible-replicas-stay",
    system: "kraft",
    wrong: "the report of a new disk clears the eligible replicas (before 4.3)",
    config: smallConfig(
      2,
      2,
      { records: 1, controlledShutdowns: 2, lostDisks: 1 },
      { prompt: ["clients", "control", "fetches", "checkpoints"] },
    ),
    set: { "kraft.elrOnNewDisk": "cleared" },
  },
  {
    property: "reassignments-keep-the-isr",
    system: "kraft",
    wrong: "a reassignment to fewer replicas waits for none of them (before KAFKA-15665)",
    config: smallConfig(
      3,
      1,
      { slowFollowers: 1, replicasRemoved: 1, records: 1 },
      { kafka: { brokers: 3, clients: 1, topics: orders(3, 1) } },
    ),
    set: { "kraft.reassignmentEnds": "addedInSync" },
  },
  {
    property: "brokers-wait-for-no-later-metadata",
    system: "kraft",
    wrong: "a broker must have read all metadata to be unfenced (before KAFKA-13959)",
    config: smallConfig(1, 1, { sessionExpiries: 1 }),
    set: { "kraft.unfencing": "atLogEnd" },
  },
  {
    property: "cluster-heals",
    system: "kraft",
    wrong: "a new controller starts no sessions, so it never fences a broker that is already dead (KAFKA-18138)",
    config: smallConfig(2, 1, { controllerFailovers: 1, brokersRemoved: 1 }),
    set: { "kraft.failoverSessions": "none" },
  },
  {
    property: "metadata-spreads",
    system: "kraft",
    wrong: "a controller does not stand for election once its log has its removal",
    config: smallConfig(
      1,
      1,
      { controllerCrashes: 1, voterChanges: 1 },
      {
        kraft: { ...fixedKraftRules, grain: "voters", controllers: 2, spareControllers: 0 },
        prompt: ["clients", "control", "checkpoints"],
      },
    ),
    set: { "kraft.removedVoter": "waits" },
  },
  {
    property: "brokers-register",
    system: "kraft",
    wrong: "the controller's index keeps the eligible replicas that a change of min.insync.replicas has cleared",
    config: smallConfig(2, 2, { brokerCrashes: 1, configsAltered: 1, topicsDeleted: 1 }),
    set: { "kraft.elrIndex": "stale" },
  },
  {
    property: "brokers-register",
    system: "kraft",
    wrong: "the controller tries to elect a last known leader that is no longer a replica",
    config: smallConfig(
      1,
      1,
      { brokerCrashes: 1, reassignments: 2 },
      {
        // The reassignment must stay open after the election, so that it can be cancelled.
        kraft: { ...fixedKraftRules, endAtElection: "missed" },
        kafka: { brokers: 2, clients: 0, topics: orders(1, 1), uncleanElection: "on" },
      },
    ),
    set: { "kraft.removedLastLeader": "tested" },
  },
  {
    property: "reassignments-complete",
    system: "kraft",
    wrong: "a second reassignment keeps the replicas that the first one was adding",
    config: smallConfig(1, 1, { reassignments: 2 }),
    set: { "kraft.secondReassignment": "keepsAdding" },
  },
  {
    property: "reassignments-wait-only-for-new-replicas",
    system: "kraft",
    wrong: "a reassignment waits until all target replicas are in sync (KAFKA-19975)",
    config: smallConfig(
      2,
      1,
      { reassignments: 1, brokersRemoved: 1 },
      { kafka: { brokers: 3, clients: 0, topics: orders(2, 1) } },
    ),
    set: { "kraft.reassignmentEnds": "allInSync" },
  },
  {
    property: "registrations-last",
    system: "kraft",
    wrong: "a running broker that registers again gets a new broker epoch (before KAFKA-16952)",
    config: smallConfig(1, 1, { registrationsRepeated: 1 }),
    set: { "kraft.registeredAgain": "newEpoch" },
  },
  {
    property: "acknowledged-records-survive",
    system: "kraft",
    wrong: "a leader forgets its pending ISR when it learns of the previous change",
    config: smallConfig(
      2,
      1,
      { slowFollowers: 1, records: 2, preferredElections: 1 },
      {
        start: "restarted",
        prompt: ["clients", "checkpoints"],
        kafka: { ...withNonPreferredLeader(2, 1).kafka, brokers: 2, consumer: "idle", acks: ["all"] },
      },
    ),
    set: { "kraft.knownChange": "dropsPending" },
    isRare: true,
  },
]
