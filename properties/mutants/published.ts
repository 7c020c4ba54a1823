import type { PropertyMutant } from "./mutant.ts"

const both = ["WeakIsr", "StrongIsr"]

/**
 * The earlier specifications, which break properties that the last one keeps. Each has the smallest bounds in which it
 * does.
 */
const earlier: readonly (Pick<PropertyMutant, "system" | "wrong" | "config"> & {
  readonly breaks: readonly string[]
})[] = [
  {
    system: "kafka/published/kafka-truncate-to-high-watermark",
    wrong: "followers truncate to their own high watermark",
    config: { replicas: 2, logSize: 1, maxRecords: 1, maxLeaderEpoch: 1 },
    breaks: both,
  },
  {
    system: "kafka/published/kip-101",
    wrong: "followers ask where their last epoch ends, and accept the response of a leader of any epoch",
    config: { replicas: 2 },
    breaks: both,
  },
  {
    system: "kafka/published/kip-279",
    wrong: "followers truncate to the last record that they share with a leader of any epoch",
    config: { logSize: 1, maxRecords: 1 },
    breaks: both,
  },
  {
    system: "kafka/published/kip-320-first-try",
    wrong:
      "followers truncate when a fetch shows that the logs have diverged, and leaders count followers of any epoch",
    config: { logSize: 1, maxRecords: 1 },
    breaks: ["StrongIsr"],
  },
]

/** Mutants for the properties of the published specifications of replication. */
export const publishedMutants: readonly PropertyMutant[] = [
  ...earlier.flatMap(({ breaks, ...one }) =>
    breaks.map((property) => ({ ...one, property, rightSystem: "kafka/published/kip-320", set: {} })),
  ),
  {
    property: "LeaderInIsr",
    system: "kafka/published/kip-320",
    rightSystem: null,
    wrong: "a partition starts without a leader, as in all these specifications",
    config: {},
    set: {},
  },
  {
    property: "ValidHighWatermark",
    system: "kafka/published/async-isr",
    wrong: "the high watermark does not wait for members that the leader has requested for the ISR",
    config: {},
    set: { pendingIsr: "ignored" },
  },
]
