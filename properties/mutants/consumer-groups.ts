import { promptInGroups } from "../../src/model/groups/config.ts"
import type { MutantConfig, PropertyMutant } from "./mutant.ts"

const system = "consumer-groups"

/** Only these budgets, and everything prompt except `slow`. */
const smallConfig = (
  consumers: MutantConfig,
  budgets: MutantConfig,
  slow: readonly string[],
  topics: MutantConfig = { orders: {} },
): MutantConfig => ({
  kafka: { topics },
  consumers,
  prompt: Object.keys(promptInGroups).filter((kind) => !slow.includes(kind)),
  budgets: { records: 0, consumerStarts: 0, consumerCloses: 0, consumerCrashes: 0, ...budgets },
})

export const consumerGroupMutants: readonly PropertyMutant[] = [
  {
    property: "one-holder",
    system,
    wrong: "a member gets a partition that another still holds",
    config: smallConfig(
      { a: { protocol: "consumer" }, b: { protocol: "consumer", starts: "later" } },
      { consumerStarts: 1 },
      ["heartbeats"],
    ),
    set: { "group.heldPartitions": "assigned" },
  },
  {
    property: "one-holder-per-epoch",
    system,
    wrong: "a rebalance keeps the generation",
    config: smallConfig({ a: {}, b: { starts: "later" } }, { consumerStarts: 1 }, []),
    set: { "group.generation": "kept" },
  },
  {
    property: "members-do-not-overlap",
    system,
    wrong: "a member gets a partition that another has not revoked",
    config: smallConfig(
      { a: { protocol: "consumer" }, b: { protocol: "consumer", starts: "later" } },
      { consumerStarts: 1 },
      ["heartbeats"],
    ),
    set: { "group.heldPartitions": "assigned" },
  },
  {
    property: "only-holders-commit",
    system,
    wrong: "the coordinator accepts anybody's commit",
    config: smallConfig(
      { a: { offsetReset: "earliest" }, b: { offsetReset: "earliest" } },
      { records: 1, consumerPauses: 1 },
      ["heartbeats"],
      { orders: { partitions: 1 } },
    ),
    set: { "group.commitCheck": "none" },
  },
  {
    property: "only-holders-commit",
    system,
    wrong: "a classic group accepts a commit from an old generation",
    config: smallConfig(
      { a: { offsetReset: "earliest" }, b: { offsetReset: "earliest", starts: "later" } },
      { records: 1, consumerStarts: 1, lateRequests: 1 },
      ["requests"],
    ),
    set: { "group.commitCheck": "anyGeneration" },
    isRare: true,
  },
  {
    property: "clean-handover",
    system,
    wrong: "a consumer gives up its partitions without a commit",
    config: smallConfig(
      { a: { offsetReset: "earliest" }, b: { offsetReset: "earliest", starts: "later" } },
      { records: 1, consumerStarts: 1 },
      [],
      { orders: { partitions: 1 } },
    ),
    set: { "group.commitBeforeRevoking": "skipped" },
  },
  {
    property: "starts-at-the-committed-offset",
    system,
    wrong: "a failed request for the committed offset resets the position",
    config: smallConfig(
      { a: { offsetReset: "earliest", protocol: "consumer", starts: "later" } },
      { records: 1, consumerStarts: 1, disconnects: 1 },
      ["answers"],
      { orders: { partitions: 1 } },
    ),
    set: { "group.failedOffsetFetch": "resets" },
  },
  {
    property: "acknowledged-offsets-survive",
    system,
    wrong: "the coordinator acknowledges an offset before it is replicated",
    config: smallConfig({ a: { offsetReset: "earliest" } }, { records: 1, coordinatorChanges: 1 }, ["log"], {
      orders: { partitions: 1 },
    }),
    set: { "group.commitAnswer": "atOnce" },
  },
  {
    property: "coordinators-load",
    system,
    wrong: "a static member joins without replacing its predecessor",
    config: smallConfig({ a: { instanceId: "s" } }, { consumerStarts: 1, consumerCloses: 1 }, [], {
      orders: { partitions: 1 },
    }),
    set: { "group.predecessor": "kept" },
  },
  {
    property: "polls-return-what-is-owned",
    system,
    wrong: "a partition is revoked in the background",
    config: smallConfig(
      {
        a: { offsetReset: "earliest", protocol: "consumer", autoCommit: false },
        b: { offsetReset: "earliest", protocol: "consumer", starts: "later" },
      },
      { records: 1, consumerStarts: 1 },
      [],
    ),
    set: { "group.revocation": "inBackground" },
  },
  {
    property: "assigned-is-subscribed",
    system,
    wrong: "an unsubscribed topic stays assigned",
    config: smallConfig(
      { a: { protocol: "consumer" }, b: { protocol: "consumer", starts: "later" } },
      { consumerStarts: 1, subscriptionChanges: 1 },
      ["polls"],
      { orders: { partitions: 1 }, payments: { partitions: 1 } },
    ),
    set: { "group.unsubscribedTopics": "stayAssigned" },
  },
  {
    property: "members-are-kept",
    system,
    wrong: "a commit needs the exact member epoch",
    config: smallConfig(
      {
        a: { offsetReset: "earliest", protocol: "consumer", autoCommit: false },
        b: { offsetReset: "earliest", protocol: "consumer", starts: "later" },
      },
      { records: 1, consumerStarts: 1 },
      ["log"],
      { orders: { partitions: 1 } },
    ),
    set: { "group.commitEpoch": "exact" },
  },
  {
    property: "consumers-fail-for-a-reason",
    system,
    wrong: "the group leader throws on a stale ownership claim",
    config: smallConfig(
      { a: { assignors: ["cooperative-sticky"] }, b: { assignors: ["cooperative-sticky"], starts: "later" } },
      { consumerStarts: 1, disconnects: 1, partitionsAdded: 1 },
      ["answers"],
      { orders: { partitions: 3 } },
    ),
    set: { "group.oldClaims": "fatal" },
  },
  {
    property: "no-needless-wait",
    system,
    wrong: "each retry of a join adds a member",
    config: smallConfig({ a: {}, b: { starts: "later" } }, { consumerStarts: 1, disconnects: 1 }, ["heartbeats"]),
    set: { "group.newcomer": "admitted" },
  },
  {
    property: "groups-settle",
    system,
    wrong: "a downgrade never rebalances",
    config: smallConfig(
      { a: { protocol: "consumer", instanceId: "s", topics: ["orders"] }, b: { instanceId: "s", starts: "later" } },
      { consumerStarts: 1, consumerCloses: 1 },
      [],
      { orders: { partitions: 1 }, payments: { partitions: 1 } },
    ),
    set: { "group.rebalanceAtDowngrade": "never" },
  },
  {
    property: "groups-skip-nothing",
    system,
    wrong: "a background thread commits what the handler has not finished",
    config: smallConfig({ a: { offsetReset: "earliest" } }, { records: 1, consumerCrashes: 1, consumerStarts: 1 }, []),
    set: { "consumers.a.client": "librdkafka" },
  },
  {
    property: "acknowledged-offsets-survive",
    system,
    wrong: "the offset of a running consumer expires",
    config: smallConfig({ a: {} }, { records: 1, offsetExpiries: 1 }, []),
    set: { "group.offsetExpiry": "sinceCommit" },
  },
  {
    property: "evictions-end",
    system,
    wrong: "every poll takes longer than max.poll.interval.ms",
    config: smallConfig({ a: { offsetReset: "earliest" } }, { records: 1 }, []),
    set: { "consumers.a.handler": "slow" },
  },
]
