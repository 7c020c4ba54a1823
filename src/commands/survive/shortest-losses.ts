// A breadth-first search for the shortest sequence of failures and restarts that loses an acknowledged record. The
// cluster settles after each event, so the search finds no loss that needs a race.

import { votersOf } from "../../deployment/layout.ts"
import { replicaName } from "../../model/broker/index.ts"
import { isUp } from "../../model/broker/liveness.ts"
import { traitsOf } from "./placements.ts"
import { partition } from "./runs/one-partition.ts"
import { acknowledgedRecords, findLostRecord, holdersOf, storedPartition } from "./runs/records.ts"
import { applyOutageEvent, locateQuorum, modelIds, type OutageEvent, type PartitionRun } from "./runs/run.ts"
import type { SurvivalEvent } from "./runs/timeline-event.ts"

/**
 * The shortest timelines that lose an acknowledged record: `withDisks` if all disks stay intact, and `withoutDisk` if a
 * broker comes back with an empty one.
 */
export interface LossTimelines {
  readonly withDisks?: readonly SurvivalEvent[]
  readonly withoutDisk?: readonly SurvivalEvent[]
}

interface Node {
  readonly run: PartitionRun
  readonly hasWritten: boolean
  readonly hasLostDisk: boolean
}

/** Whether an acknowledged record is gone. */
export const hasLost = ({ driver, driverState, hasLostMetadata }: PartitionRun): boolean =>
  findLostRecord(driver, driverState) !== undefined || (hasLostMetadata && acknowledgedRecords(driverState).length > 0)

/**
 * Tries every order of one event, then every order of two, and so on, with at most one write and one failed disk. So no
 * shorter order loses a record than the one that is found. `most` has the longest timeline of each kind that is wanted.
 * A test compares the results with those that it gets without `takesShortcuts`.
 */
export function findShortestLosses(
  start: PartitionRun,
  outageEvents: readonly OutageEvent[],
  most: Readonly<Record<keyof LossTimelines, number>>,
  takesShortcuts = true,
): LossTimelines {
  const known = new Set<string>()
  // Whether `countOutageEventsNeeded` may prune the search. Its bound needs brokers that reach the quorum while there is
  // one, and voters that keep the metadata.
  const isOrderly =
    takesShortcuts &&
    locateQuorum(start) === "outside" &&
    start.replicas.every(
      ({ seat, isEphemeral, unknownSeats }) => unknownSeats === undefined && !(seat && isEphemeral),
    ) &&
    (votersOf(start.layout).length > 2 || start.replicas.every(({ seat }) => seat === undefined))
  // Whether replicas in the same state are interchangeable. They are not with unclean elections, which go by the order
  // of the replicas, nor if the failure of some can end the quorum.
  const isSymmetric = isOrderly && !start.placement.uncleanElection && !hasVoters(start)
  const limits = { ...most }
  let found: LossTimelines = {}
  let nodes: readonly Node[] = [{ run: start, hasWritten: false, hasLostDisk: false }]
  for (let length = 1; nodes.length > 0; length += 1)
    nodes = nodes.flatMap((node) =>
      (isSymmetric ? dropSymmetric(node.run, outageEvents) : outageEvents).flatMap((outageEvent) => {
        const kind = node.hasLostDisk || outageEvent.losesDisk ? "withoutDisk" : "withDisks"
        // A timeline with intact disks can still lose one later, so the limit for `withoutDisk` applies to both kinds.
        const left = Math.max(limits[kind], limits.withoutDisk) - length
        if (
          left < (isOrderly ? countOutageEventsNeeded(node.run, outageEvent) : 0) ||
          !canLose(node, outageEvent, left)
        )
          return []
        const run = applyOutageEvent(node.run, outageEvent)
        if (run === undefined) return []
        const reached = {
          run,
          hasWritten: node.hasWritten || outageEvent.does === "write",
          hasLostDisk: kind === "withoutDisk",
        }
        if (!hasLost(run)) return left > 0 && isNew(known, computeStateKey(reached, isSymmetric)) ? reached : []
        if (length <= limits[kind]) found = { ...found, [kind]: run.timeline }
        // The first loss of a kind is a shortest one, so no further one is wanted.
        limits[kind] = 0
        return []
      }),
    )
  return found
}

/**
 * How many more events a loss needs at least. In a cluster at rest, a running member of the ISR leads, and has every
 * record. So each of them must fail, and without unclean elections a broker must then come back.
 */
function countOutageEventsNeeded(run: PartitionRun, { does, servers }: OutageEvent): number {
  const { driver, driverState, placement } = run
  const failing = does === "fail" ? modelIds(run, servers) : []
  // Only the members of the ISR that have the record count, because without a quorum a broker can come back empty and
  // still be in the ISR. Nobody joins the ISR then either, so a return adds a member only if no replica is a voter.
  const record = acknowledgedRecords(driverState).at(-1)
  const holders = record === undefined ? driver.brokers : holdersOf(driver, driverState.state, record)
  const inSync =
    storedPartition(driver, driverState.state)?.isr.filter(
      (id) => isUp(driverState.state, id) && holders.includes(id) && !failing.includes(id),
    ) ?? []
  const needsWrite = does !== "write" && acknowledgedRecords(driverState).length === 0
  const rejoins = does === "comeBack" && inSync.length > 0 && !hasVoters(run)
  let needed = inSync.length
  if (rejoins) needed += 1
  if (needsWrite) needed += 1
  if (inSync.length > 0 && !placement.uncleanElection) needed += 1
  return needed
}

const hasVoters = ({ replicas }: PartitionRun): boolean => replicas.some(({ seat }) => seat !== undefined)

/** Of the events that do the same to replicas in the same state, the first. */
function dropSymmetric(run: PartitionRun, outageEvents: readonly OutageEvent[]): readonly OutageEvent[] {
  const replicaKeys = computeReplicaKeys(run)
  const known = new Set<string>()
  return outageEvents.filter(({ does, losesDisk, servers }) =>
    isNew(known, `${does} ${losesDisk} ${modelIds(run, servers).map((id) => replicaKeys[id - 1])}`),
  )
}

/**
 * Only an acknowledged record can be lost, by an event after it. So a timeline that has too few events left is not
 * followed.
 */
function canLose({ run, hasWritten, hasLostDisk }: Node, { does, losesDisk }: OutageEvent, left: number): boolean {
  if (does === "write") return !hasWritten && left > 0
  if (acknowledgedRecords(run.driverState).length > 0) return !(losesDisk && hasLostDisk)
  return !losesDisk && left > 1
}

function isNew(known: Set<string>, text: string): boolean {
  if (known.has(text)) return false
  known.add(text)
  return true
}

/** The key of a settled cluster. It has all that decides how the cluster continues, so equal keys are searched once. */
function computeStateKey({ run, hasWritten, hasLostDisk }: Node, isSymmetric: boolean): string {
  const { driverState } = run
  const replicaKeys = isSymmetric ? computeReplicaKeys(run).toSorted() : computeReplicaKeys(run)
  return `${hasWritten} ${hasLostDisk} ${driverState.hasQuorum} ${run.blank.length} ${acknowledgedRecords(driverState)} ${replicaKeys}`
}

/**
 * The key of each replica's state. Numbers that only rise, such as transaction ids, are left out, and epochs are
 * replaced by their rank, so that states which continue alike get the same key.
 */
function computeReplicaKeys({
  driver,
  driverState: { state, lagging },
  replicas: servers,
}: PartitionRun): readonly string[] {
  const { leader, lastLeader, isr = [], elr = [] } = storedPartition(driver, state) ?? {}
  const replicas = driver.brokers.map((broker) => state.replicas[replicaName(broker, partition)])
  const epochs = new Set(replicas.flatMap((replica) => replica?.epochs.map(({ epoch }) => epoch) ?? []))
  const ranks = [...epochs].sort((a, b) => a - b)
  const checkpoints = Object.values(state.checkpoints).map((offsets) => offsets[partition])
  return servers.map((server, index) => {
    const id = index + 1
    const replica = replicas[index]
    return JSON.stringify([
      [
        traitsOf(server),
        isUp(state, id),
        id === leader,
        id === lastLeader,
        [isr, elr, lagging].map((ids) => ids.includes(id)),
      ],
      replica?.log.map((entry) => [entry?.value, ranks.indexOf(entry?.epoch ?? -1)]),
      replica?.epochs.map(({ epoch, startOffset }) => [ranks.indexOf(epoch), startOffset]),
      [replica?.highWatermark, checkpoints[index]],
    ])
  })
}
