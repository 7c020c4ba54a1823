// The client requests that probe a model after a failure: a write, a read, and the creation of a topic.

import { applyEvent } from "../../../driver/apply.ts"
import type { ClusterDriver, DriverState } from "../../../driver/driver.ts"
import { settle } from "../../../driver/settle.ts"
import { type DataPlane, partitionName } from "../../../model/broker/index.ts"
import { newTopic, partition } from "./one-partition.ts"

/** What became of a record that a client has sent. */
export interface WriteAttempt {
  readonly driverState: DriverState
  readonly isAcknowledged: boolean
}

/** A client sends a record with acks=all, and the cluster settles. */
export function write(driver: ClusterDriver, driverState: DriverState): WriteAttempt {
  const sent = applyEvent(driver, driverState, "Produce", { partition, acks: "all" })
  if (sent === undefined) return { driverState, isAcknowledged: false }
  const after = settle(driver, sent)
  const { history, counters } = after.state
  // Records are numbered as they are sent, so the counter has the number of this one.
  const isAcknowledged = history.acknowledged[partition]?.some(({ value }) => value === counters.records) === true
  return { driverState: after, isAcknowledged }
}

/** Whether a consumer that starts from the beginning gets a record. */
export function canRead(driver: ClusterDriver, driverState: DriverState): boolean {
  const isRead = ({ history }: DataPlane): boolean => (history.consumed[partition]?.length ?? 0) > 0
  return isRead(settle(driver, driverState, { until: isRead, reads: true }).state)
}

/** Whether a topic can be created, and its partition gets a leader. */
export function canCreateTopic(driver: ClusterDriver, driverState: DriverState): boolean {
  const requested = applyEvent(driver, driverState, "CreateTopic", { topic: newTopic })
  if (requested === undefined) return false
  const created = partitionName(newTopic, 0)
  const isLed = (state: DataPlane): boolean =>
    driver.metadata(state).partitions.some((stored) => stored.partition === created && stored.leader !== null)
  return isLed(settle(driver, requested, { until: isLed }).state)
}
