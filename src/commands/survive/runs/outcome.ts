// Probes what still works after a failure, by trying a write, a read and a topic creation in the settled model. If the
// write fails, it also heals the cluster to see whether the acknowledged records come back.

import { modelSizeMax, type ReplicationSettings } from "../../../deployment/cluster.ts"
import { brokersOf, type LayoutServer, votersOf } from "../../../deployment/layout.ts"
import { restartBrokers, withQuorum } from "../../../driver/apply.ts"
import type { ClusterDriver, DriverState } from "../../../driver/driver.ts"
import { settle } from "../../../driver/settle.ts"
import { upTo } from "../../../model/up-to.ts"
import { cached } from "../../../support/collections.ts"
import { canCreateTopic, canRead, write } from "./clients.ts"
import { runEvent } from "./events.ts"
import { getDriver } from "./one-partition.ts"
import { acknowledgedRecords, findLostRecord, holdersOf } from "./records.ts"
import { locateQuorum, losesMetadata, modelIds, type PartitionRun } from "./run.ts"

/** What still works for a partition after a failure, once the cluster has settled. */
export interface PartitionOutcome {
  /** Whether a record that is written with acks=all is acknowledged. */
  readonly writes: boolean
  /** How many live replicas hold the last acknowledged record. */
  readonly copies: number
  readonly reads: boolean
  /** Whether every acknowledged record is there once all processes are back. */
  readonly keepsRecords: boolean
}

/** Tries out what still works. Of the brokers that are down, some come back with an empty disk. */
export function probePartition(
  driver: ClusterDriver,
  driverState: DriverState,
  emptied: readonly number[] = [],
): PartitionOutcome {
  const written = write(driver, driverState)
  const last = acknowledgedRecords(written.driverState).at(-1)
  const heal = (): DriverState => {
    const back = restartBrokers(driver, { ...written.driverState, lagging: [] }, emptied, "withoutDisk")
    return settle(driver, withQuorum(driver, back, back.hasQuorum ? "none" : "back"), { heals: true })
  }
  // The whole ISR has the log of a leader that still acknowledges, and those who come back copy that log.
  const healed = written.isAcknowledged ? written.driverState : heal()
  return {
    writes: written.isAcknowledged,
    copies: last === undefined ? 0 : holdersOf(driver, written.driverState.state, last).length,
    reads: canRead(driver, driverState),
    keepsRecords: findLostRecord(driver, healed) === undefined,
  }
}

const outcomes = new WeakMap<DriverState, Map<string, PartitionOutcome>>()

/** What still works for the partition of a run. */
export function probeRun(run: PartitionRun): PartitionOutcome {
  const { driver, driverState, down } = run
  const emptied = modelIds(
    run,
    down.filter(({ isEphemeral }) => isEphemeral),
  )
  const known = cached(outcomes, driverState, () => new Map<string, PartitionOutcome>())
  const outcome = cached(known, emptied.join(), () => probePartition(driver, driverState, emptied))
  return run.hasLostMetadata || losesMetadata(run) ? { ...outcome, keepsRecords: false } : outcome
}

/** What holds in the worst of several cases. */
export const worstOf = (one: PartitionOutcome, other: PartitionOutcome): PartitionOutcome => ({
  writes: one.writes && other.writes,
  copies: Math.min(one.copies, other.copies),
  reads: one.reads && other.reads,
  keepsRecords: one.keepsRecords && other.keepsRecords,
})

/** Sorts the worst first: lost records, then stopped writes, then stopped reads, then fewer replicas. */
export function byHarm(one: PartitionOutcome, other: PartitionOutcome): number {
  const part = (["keepsRecords", "writes", "reads"] as const).find((name) => one[name] !== other[name])
  return part === undefined ? one.copies - other.copies : Number(one[part]) - Number(other[part])
}

/** A topic that is created while brokers are down has a short ISR, and may reject acks=all. */
export type TopicCreationResult = "refused" | "unwritable" | "writable"

const creations = new WeakMap<DriverState, TopicCreationResult>()

/**
 * Whether a topic with some settings can be created at the end of a run. A client needs a broker that reaches the
 * quorum. The new topic gets the brokers that are left, so the model loses only the brokers for which there is no
 * other.
 */
export function probeTopicCreation(run: PartitionRun, settings: ReplicationSettings): TopicCreationResult {
  const { layout, down, cutOff } = run
  const brokers = brokersOf(layout)
  if (locateQuorum(run) !== "outside" || settings.replicationFactor > brokers.length) return "refused"
  const isThere = (server: LayoutServer): boolean => !down.includes(server) && !cutOff.includes(server)
  const voters = votersOf(layout).filter(isThere)
  const left = brokers.filter(
    (broker) => isThere(broker) && voters.some(({ seat = 0 }) => !broker.unknownSeats?.includes(seat)),
  ).length
  const replicationFactor = Math.min(settings.replicationFactor, modelSizeMax)
  const driver = getDriver({
    ...settings,
    replicationFactor,
    metadata: run.driver.hasZooKeeper ? { kind: "zookeeper", servers: 1 } : layout.metadata,
    ...(layout.profiles && { profiles: layout.profiles }),
  })
  const missing = replicationFactor - left
  const driverState = runEvent(driver, driver.atRest, { does: "fail", brokers: upTo(Math.max(missing, 0)) })
  if (driverState === undefined) return "refused"
  return cached(creations, driverState, () => {
    if (!canCreateTopic(driver, driverState)) return "refused"
    return runEvent(driver, driverState, { does: "write" }) === undefined ? "unwritable" : "writable"
  })
}
