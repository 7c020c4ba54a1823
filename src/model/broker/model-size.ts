import { QuorateError } from "../../support/errors.ts"
import { modelSize } from "../sizes.ts"
import type { Kafka } from "./config.ts"

/** A larger model would take minutes to build. Only a stored trace or a direct call gets here without a reduction. */
export function checkModelSize({ initialBrokers, userPartitions }: Kafka): void {
  // A reduced cluster can exceed `modelSize` by its new topics and partitions. A new topic can need up to 7 further brokers, which
  // is the largest replication factor.
  if (initialBrokers.length <= modelSize.brokers + 7 && userPartitions.length <= 2 * modelSize.partitions) return
  throw new QuorateError(
    "BAD_SPEC",
    `expected at most ${modelSize.brokers} brokers and ${modelSize.partitions} partitions in a model, found ${initialBrokers.length} and ${userPartitions.length}. An incident, a scenario and simulate reduce a larger cluster`,
  )
}
