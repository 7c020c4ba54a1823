import { restartBrokers, withQuorum } from "../../../driver/apply.ts"
import type { ClusterDriver, DriverState } from "../../../driver/driver.ts"
import { settle } from "../../../driver/settle.ts"
import { upTo } from "../../../model/up-to.ts"
import { cached } from "../../../support/collections.ts"
import { modelledMost, type TopicSettings } from "../cluster.ts"
import { brokersOf, type Server, votersOf } from "../layout.ts"
import { canCreateTopic, canRead, write } from "./clients.ts"
import { following } from "./events.ts"
import { driverOf } from "./one-partition.ts"
import { acknowledgedRecords, holdersOf, lostRecord } from "./records.ts"
import { losesMetadata, modelIds, quorumIn, type Run } from "./run.ts"

/** What still works for a partition after a failure, once the cluster has settled. */
export interface Fate {
  /** Whether a record that is written with acks=all is acknowledged. */
  readonly writes: boolean
  /** How many live replicas hold the last acknowledged record. */
  readonly copies: number
  readonly reads: boolean
  /** Whether every acknowledged record is there once all processes are back. */
  readonly keepsRecords: boolean
}

/** Tries out what still works. Of the brokers that are down, some come back with an empty disk. */
export function fateIn(driver: ClusterDriver, situation: DriverState, emptied: readonly number[] = []): Fate {
  const written = write(driver, situation)
  const last = acknowledgedRecords(written.situation).at(-1)
  const heal = (): DriverState => {
    const back = restartBrokers(driver, { ...written.situation, lagging: [] }, emptied, "withoutDisk")
    return settle(driver, withQuorum(driver, back, back.hasQuorum ? "none" : "back"), { heals: true })
  }
  // The whole ISR has the log of a leader that still acknowledges, and those who come back copy that log.
  const healed = written.isAcknowledged ? written.situation : heal()
  return {
    writes: written.isAcknowledged,
    copies: last === undefined ? 0 : holdersOf(driver, written.situation.state, last).length,
    reads: canRead(driver, situation),
    keepsRecords: lostRecord(driver, healed) === undefined,
  }
}

const fates = new WeakMap<DriverState, Map<string, Fate>>()

/** What still works for the partition of a run. */
export function fateOf(run: Run): Fate {
  const { driver, situation, down } = run
  const emptied = modelIds(
    run,
    down.filter(({ isEphemeral }) => isEphemeral),
  )
  const known = cached(fates, situation, () => new Map<string, Fate>())
  const fate = cached(known, emptied.join(), () => fateIn(driver, situation, emptied))
  return run.hasLostMetadata || losesMetadata(run) ? { ...fate, keepsRecords: false } : fate
}

/** What holds in the worst of several cases. */
export const worstOf = (one: Fate, other: Fate): Fate => ({
  writes: one.writes && other.writes,
  copies: Math.min(one.copies, other.copies),
  reads: one.reads && other.reads,
  keepsRecords: one.keepsRecords && other.keepsRecords,
})

/** Sorts the worst first: lost records, then stopped writes, then stopped reads, then fewer replicas. */
export function byHarm(one: Fate, other: Fate): number {
  const part = (["keepsRecords", "writes", "reads"] as const).find((name) => one[name] !== other[name])
  return part === undefined ? one.copies - other.copies : Number(one[part]) - Number(other[part])
}

/** A topic that is created while brokers are down has a short ISR, and may reject acks=all. */
export type Creation = "refused" | "unwritable" | "writable"

const creations = new WeakMap<DriverState, Creation>()

/**
 * Whether a topic with some settings can be created at the end of a run. A client needs a broker that reaches the quorum. The new
 * topic gets the brokers that are left, so the model loses only the brokers for which there is no other.
 */
export function creationAfter(run: Run, settings: TopicSettings): Creation {
  const { layout, down, cutOff } = run
  const brokers = brokersOf(layout)
  if (quorumIn(run) !== "outside" || settings.replicationFactor > brokers.length) return "refused"
  const isThere = (server: Server): boolean => !down.includes(server) && !cutOff.includes(server)
  const voters = votersOf(layout).filter(isThere)
  const left = brokers.filter(
    (broker) => isThere(broker) && voters.some(({ seat = 0 }) => !broker.unknownSeats?.includes(seat)),
  ).length
  const replicationFactor = Math.min(settings.replicationFactor, modelledMost)
  const driver = driverOf({
    ...settings,
    replicationFactor,
    metadata: run.driver.hasZooKeeper ? { kind: "zookeeper", servers: 1 } : layout.metadata,
    ...(layout.profiles && { profiles: layout.profiles }),
  })
  const missing = replicationFactor - left
  const situation = following(driver, driver.atRest, { does: "fail", brokers: upTo(Math.max(missing, 0)) })
  if (situation === undefined) return "refused"
  return cached(creations, situation, () => {
    if (!canCreateTopic(driver, situation)) return "refused"
    return following(driver, situation, { does: "write" }) === undefined ? "unwritable" : "writable"
  })
}
