import type { MutantConfig, PropertyMutant } from "./mutant.ts"

/** The published specification of KRaft within some bounds. */
const kraft = (bounds: MutantConfig): Pick<PropertyMutant, "system" | "config"> => ({
  system: "kraft/published/quorum",
  config: { servers: 2, values: 1, maxElections: 1, maxRestarts: 0, ...bounds },
})

/** With two servers, each of them can lead alone. */
const withHalf: Pick<PropertyMutant, "wrong" | "set"> = {
  wrong: "half of the servers are a quorum",
  set: { quorum: "half" },
}

/** A mutant for each property of the published specification of KRaft. */
export const kraftMutants: readonly PropertyMutant[] = [
  {
    ...kraft({ servers: 3, maxElections: 2 }),
    property: "LeaderHasAllAckedValues",
    wrong: "servers also vote for candidates that lack records",
    set: { votes: "anyLog" },
  },
  {
    ...kraft({ servers: 3, values: 2, maxElections: 2 }),
    property: "NoLogDivergence",
    wrong: "a leader accepts fetches from positions that its log does not have",
    set: { fetchPosition: "unchecked" },
  },
  { ...kraft({ values: 0, maxElections: 2 }), ...withHalf, property: "NeverTwoLeadersInSameEpoch" },
  {
    ...kraft({}),
    property: "NoIllegalState",
    wrong: "a server that has voted restarts as a follower without a leader, as published",
    set: { maxRestarts: 1 },
  },
  { ...kraft({}), ...withHalf, property: "CommittedEntriesReachMajority" },
]
