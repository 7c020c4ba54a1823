import type { MutantConfig, PropertyMutant } from "./mutant.ts"

/** The published specification of KIP-966 within some bounds. Only the faults that the bounds allow happen. */
const kip966 = (bounds: MutantConfig): Pick<PropertyMutant, "system" | "config"> => ({
  system: "kraft/published/kip-966",
  config: { brokers: 2, minIsr: 2, initialIsr: 2, ...bounds },
})

/** A leader that does not wait for members that it wants to remove from the ISR. */
const withoutOldMembers: Pick<PropertyMutant, "wrong" | "set"> = {
  wrong: "a leader waits only for the members of the ISR that it has requested",
  set: { pendingIsr: "newOnly" },
}

/** A mutant for each property of the published specification of KIP-966. */
export const kip966Mutants: readonly PropertyMutant[] = [
  {
    ...kip966({ fenceBrokerLimit: 1, leaderShrinkIsrLimit: 1 }),
    ...withoutOldMembers,
    property: "LeaderCompletenessProperty",
  },
  {
    ...kip966({ fenceBrokerLimit: 1 }),
    property: "LeaderCandidateCompletenessProperty",
    wrong: "a leader raises its high watermark while its ISR is too small",
    set: { highWatermark: "anyIsr" },
  },
  {
    ...kip966({ dataLossShutdownLimit: 1 }),
    property: "LeaderCandidateCompletenessProperty",
    wrong: "a broker that has lost its log stays in the ELR",
    set: { uncleanBrokers: "kept" },
  },
  {
    ...kip966({ dataLossShutdownLimit: 1, minIsr: 1 }),
    property: "LeaderCandidateCompletenessProperty",
    wrong: "a broker joins the ISR based on a fetch from before it lost its log",
    set: { brokerEpochs: "ignored" },
  },
  { ...kip966({ leaderShrinkIsrLimit: 1 }), ...withoutOldMembers, property: "ReplicationQuorumSupersetProperty" },
  {
    ...kip966({ fenceBrokerLimit: 1, minIsr: 1, values: 2 }),
    property: "LogMatchingProperty",
    wrong: "a leader does not compare the epochs of its log with those of a follower",
    set: { divergence: "ignored" },
  },
  {
    ...kip966({ fenceBrokerLimit: 2 }),
    property: "MetadataLogMatchingProperty",
    wrong: "a broker that reads several metadata records at once keeps only the last one",
    set: { metadataRecords: "last" },
  },
  {
    ...kip966({ fenceBrokerLimit: 1, leaderShrinkIsrLimit: 1 }),
    ...withoutOldMembers,
    property: "ConsistentReadProperty",
  },
  {
    ...kip966({ noDataLossShutdownLimit: 2 }),
    property: "MinIsrRecoveryQuorum",
    wrong: "the controller remembers only the replica that has left the ELR last",
    set: { lastKnownElr: "latest" },
  },
  {
    ...kip966({ fenceBrokerLimit: 1, leaderShrinkIsrLimit: 1 }),
    ...withoutOldMembers,
    property: "NoCommittedRecordLostGlobally",
  },
]
