import type { MutantConfig, PropertyMutant } from "./mutant.ts"

/** The published specification of Zab within some bounds. Only the faults that the bounds allow happen. */
const zab = (bounds: MutantConfig): Pick<PropertyMutant, "system" | "config"> => ({
  system: "zookeeper/published",
  config: { servers: 3, maxTransactions: 1, maxTimeouts: 0, maxRestarts: 0, ...bounds },
})

/** A follower that lacks a transaction, and accepts the next one. */
const withGaps: Pick<PropertyMutant, "wrong" | "set"> = {
  wrong: "PROPOSE goes only to servers that have acknowledged NEWLEADER, and followers accept proposals after a gap",
  set: { proposeTo: "newLeaderAcked", proposeGaps: "accepted" },
}

/** A follower that does not replace its history by its leader's. */
const withTail: Pick<PropertyMutant, "wrong" | "set"> = {
  wrong: "a follower keeps and delivers transactions that its new leader lacks",
  set: { tail: "delivered" },
}

/** A mutant for each property of the published specification of Zab. */
export const zabMutants: readonly PropertyMutant[] = [
  {
    ...zab({}),
    property: "ShouldNotBeTriggered",
    wrong: "PROPOSE goes only to servers that have acknowledged NEWLEADER",
    set: { proposeTo: "newLeaderAcked" },
  },
  {
    ...zab({}),
    property: "ShouldNotBeTriggered",
    wrong: "a PROPOSE for a transaction that came with NEWLEADER is an error",
    set: { redundantPropose: "error" },
  },
  {
    ...zab({ maxTransactions: 2 }),
    property: "ShouldNotBeTriggered",
    wrong: "COMMIT-LD carries the zxid that the follower has acknowledged",
    set: { commitLdZxid: "acknowledged" },
  },
  {
    ...zab({}),
    property: "ShouldNotBeTriggered",
    wrong: "any single server is a quorum",
    set: { quorum: "anyServer" },
  },
  {
    ...zab({ servers: 4, maxTransactions: 0 }),
    property: "Leadership1",
    wrong: "two of four servers are a quorum",
    set: { quorum: "half" },
  },
  {
    ...zab({ servers: 2, maxTimeouts: 1 }),
    property: "Leadership2",
    wrong: "a new epoch is the highest accepted one, instead of a higher one",
    set: { newEpoch: "highest" },
  },
  {
    ...zab({ maxTimeouts: 1 }),
    property: "PrefixConsistency",
    wrong: "a leader starts with its own history",
    set: { initialHistory: "own" },
  },
  { ...zab({ maxTimeouts: 1 }), ...withTail, property: "Integrity" },
  { ...zab({ maxTransactions: 2 }), ...withGaps, property: "Agreement" },
  { ...zab({ maxTransactions: 3 }), ...withGaps, property: "TotalOrder" },
  { ...zab({ maxTransactions: 3 }), ...withGaps, property: "LocalPrimaryOrder" },
  { ...zab({ maxTransactions: 3, maxTimeouts: 3 }), ...withTail, property: "GlobalPrimaryOrder" },
  {
    ...zab({ servers: 2, maxTimeouts: 1 }),
    property: "PrimaryIntegrity",
    wrong: "a leader broadcasts before it has delivered its initial history",
    set: { leaderDelivers: "later" },
  },
]
