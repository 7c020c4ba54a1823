import type { ClusterOptions } from "../../serve/index.ts"
import type { ChaosSetup } from "../options/resolved.ts"

/* The broker settings and the topics with which the in-memory cluster of a run starts. */

/** Applications may shorten their own timers, which makes runs quicker. */
const quickSettings = { "group.min.session.timeout.ms": 100, "replica.lag.time.max.ms": 500 }

/**
 * Only the fault `compact` cleans a log, so that every output is seen first, and runs without faults keep all their
 * inputs.
 */
const withoutCleaning = { "log.cleaner.enable": false, "log.retention.check.interval.ms": 2 ** 31 - 1 }

export const brokerSettings = ({ set }: ChaosSetup): NonNullable<ClusterOptions["set"]> => ({
  ...quickSettings,
  ...set,
  ...withoutCleaning,
})

/** The topics that exist before the application starts. By default, each has 3 partitions. */
export const initialTopics = ({
  input,
  output,
  deadLetter,
  topics,
}: ChaosSetup): NonNullable<ClusterOptions["topics"]> => ({
  ...Object.fromEntries([...input, ...output, ...deadLetter].map((topic) => [topic, 3])),
  ...topics,
})
