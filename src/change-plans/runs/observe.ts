// What an operator and the clients see of a settled slice.

import {
  findPartition,
  isKraft,
  type KafkaClusterState,
  storedMetadata,
} from "../../../properties/kafka/stored-partitions.ts"
import { hasController } from "../../incidents/events/reasons.ts"
import { listFindings } from "../../incidents/judge/findings/find.ts"
import { findLosses } from "../../incidents/judge/losses/loss-watch.ts"
import { listPartitionTroubles } from "../../incidents/judge/troubles/partition-troubles.ts"
import type { Simulation } from "../../incidents/language/simulation.ts"
import { topicOf } from "../../model/broker/index.ts"
import type { KraftCluster } from "../../model/kraft/index.ts"
import { newestVersion } from "../../model/kraft/metadata-log.ts"
import { listedKey, ownKey } from "../../model/kraft/quorum/directories.ts"
import { readVotersAt } from "../../model/kraft/quorum/voter-records.ts"
import { leaderServer } from "../../model/zookeeper/index.ts"
import type { Cause } from "../../report/report.ts"
import { cached } from "../../support/collections.ts"
import type { Server } from "../cluster.ts"
import type { Requirement } from "../read/plan-file.ts"
import { type EventNode, listPath, type SliceModel } from "../slices/slice-model.ts"
import type { Run } from "./operator.ts"

const simulationOf = ({ node }: Pick<Run, "node">) => node.simulation as unknown as Simulation<KafkaClusterState>

export function isRunning(state: KafkaClusterState, { kind, id }: Server): boolean {
  if (kind === "broker") return state.brokers[id]?.status === "up"
  return (isKraft(state) ? state.quorum[id]?.isUp : state.servers[id]?.up) === true
}

const hasQuorum = (state: KafkaClusterState): boolean =>
  isKraft(state) ? hasController(state) : leaderServer(state) !== null

export const listVoters = (state: KraftCluster): readonly number[] =>
  Object.keys(state.quorum).length === 0 ? [] : readVotersAt(newestVersion(state)).voters

/** The brokers and voters that are down, and were not removed. */
export function listCrashed(run: Run): readonly Server[] {
  const { state } = simulationOf(run)
  const brokers = run.slice.brokers.filter((id) => state.brokers[id]?.status === "crashed")
  const isDedicated = (id: number): boolean => run.slice.nodes.every(([, voter]) => voter !== id)
  const voters = isKraft(state) ? listVoters(state).filter((id) => isDedicated(id) && !state.quorum[id]?.isUp) : []
  return [
    ...brokers.map((id): Server => ({ kind: "broker", id })),
    ...voters.map((id): Server => ({ kind: "controller", id })),
  ]
}

/** The voters that the quorum lists with a disk that they have lost. */
export function listWithNewDisk(run: Run): readonly number[] {
  const { state } = simulationOf(run)
  return isKraft(state) ? listVoters(state).filter((id) => hasNewDisk(state, id)) : []
}

/**
 * Whether the voters list a controller with another disk than it has (KIP-853). A key is the id of a disk, as the controller has
 * it or as the newest metadata lists it.
 */
export const hasNewDisk = (state: KraftCluster, id: number): boolean =>
  listVoters(state).includes(id) && ownKey(state, id) !== listedKey(newestVersion(state), id)

/** In a settled cluster, a server that follows the leader has its log. */
export const hasCaughtUp = (state: KafkaClusterState): boolean =>
  hasQuorum(state) &&
  (isKraft(state)
    ? listVoters(state).every((id) => {
        const { isUp, role = "" } = state.quorum[id] ?? {}
        return isUp && ["leader", "follower"].includes(role) && !hasNewDisk(state, id)
      })
    : Object.values(state.servers).every(({ up, role }) => up && role !== "looking"))

/**
 * Whether all replicas are in the ISR, and the partition has no trouble. `target` is its replica list once a reassignment is
 * complete.
 */
export function isInSync(run: Run): boolean {
  const simulation = simulationOf(run)
  const { replicas = [], target = [], isr = [] } = findPartition(simulation.state, run.slice.partition) ?? {}
  const isComplete = replicas.length === target.length && replicas.every((id) => isr.includes(id))
  return isComplete && listPartitionTroubles(simulation).length === 0
}

const unmet = new WeakMap<EventNode, readonly Requirement[]>()

/** The requirements on availability that do not hold. */
export const listUnmet = (run: Pick<Run, "node">): readonly Requirement[] =>
  cached(unmet, run.node, () => {
    const simulation = simulationOf(run)
    const kinds = listPartitionTroubles(simulation).map(({ kind }) => kind)
    const isOffline = kinds.includes("offline")
    return [
      ...(hasQuorum(simulation.state) ? [] : ["quorum" as const]),
      ...(isOffline ? ["readable" as const] : []),
      ...(isOffline || kinds.includes("below-min-isr") ? ["writable" as const] : []),
    ]
  })

/** Whether too few servers are left for a requirement, so that no bug is needed to break it. */
export function lacksServers(run: Run, requirement: Requirement | "ends"): boolean {
  if (requirement === "no-loss") return false
  const { state } = simulationOf(run)
  const voters = isKraft(state)
    ? listVoters(state).map((id) => state.quorum[id]?.isUp === true && !hasNewDisk(state, id))
    : Object.values(state.servers).map(({ up }) => up)
  const running = voters.filter(Boolean).length
  if (voters.length > 0 && (2 * running <= voters.length || (requirement === "ends" && running < voters.length)))
    return true
  if (requirement === "quorum") return false
  const { replicas = [] } = findPartition(state, run.slice.partition) ?? {}
  const ready = replicas.filter((id) => state.brokers[id]?.status === "up" && !run.held.includes(id))
  const least = storedMetadata(state).topics[topicOf(run.slice.partition)]?.minInsyncReplicas ?? 1
  return ready.length < { readable: 1, writable: least, ends: replicas.length }[requirement]
}

export interface PlanLoss {
  readonly cause: Cause
  /** Set if the records are still there, but their topic or a transaction of ZooKeeper is gone. */
  readonly isOfMetadata: boolean
}

const losses = new WeakMap<EventNode, readonly PlanLoss[]>()

/** What a run has lost, once for each cause. */
export const listLosses = ({ plan }: SliceModel, last: EventNode): readonly PlanLoss[] =>
  cached(losses, last, () => {
    const applied = listPath(last).flatMap((node) => node.applied)
    const states = [plan.ample.model.initial, ...applied.flatMap((one) => one.states)]
    const found = findLosses(states)
    if (found.lost.length + found.lostTopics.length === 0) return []
    const isOfMetadata = found.lost.every(({ partition }) => partition === null)
    const steps = applied.flatMap((one) => one.steps)
    const findings = listFindings({ cluster: plan.ample, steps, states, violations: [], notices: [], losses: found })
    // Only losses count here, so the findings about duplicates and about the order of records are left out.
    return findings
      .filter(
        ({ records, property }) =>
          (isOfMetadata || records.length > 0) && !/appear-once|keep-their-order/.test(property),
      )
      .map(({ cause }) => ({ cause, isOfMetadata }))
  })

/**
 * All that the rest of a run depends on, once every replica has caught up. Two runs with the same summary then go on alike,
 * although their epochs and offsets differ. Undefined before that, and while a hold or a client's request is open.
 */
export function summariseIfHealed(run: Run): string | undefined {
  const { state, holds, requests } = simulationOf(run)
  const isSettled = ({ server, because, isDamaged }: Run["absent"][number]): boolean =>
    !isDamaged && (because === "stopped" || (because === "failed" && server.kind !== "broker"))
  if (holds.length + requests.length > 0 || !run.absent.every(isSettled)) return undefined
  if (listUnmet(run).length > 0 || !isInSync(run)) return undefined
  const { leader, replicas } = findPartition(state, run.slice.partition) ?? {}
  const { topics, controller } = storedMetadata(state)
  return JSON.stringify([
    leader,
    replicas,
    Object.values(topics).map(({ minInsyncReplicas }) => minInsyncReplicas),
    Object.values(state.brokers).map(({ status }) => status),
    isKraft(state) ? listVoters(state).filter((id) => !hasNewDisk(state, id)) : controller?.broker,
    hasCaughtUp(state),
    run.absent,
    Object.values(state.links).includes(false) && state.links,
  ])
}
