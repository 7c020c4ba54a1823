// Connects a real cluster with the model of one of its partitions. It translates events of real servers into events of
// the model, and tracks what the model lacks: the servers without a replica, and the single KRaft controllers.

import { type ClusterLayout, isQuorumIn, type LayoutServer, votersOf } from "../../../deployment/layout.ts"
import type { ClusterDriver, DriverState } from "../../../driver/driver.ts"
import type { BrokerId } from "../../../model/broker/index.ts"
import { formatCount } from "../../../support/text.ts"
import type { PartitionPlacement } from "../placements.ts"
import { type OutageEventKind, type PartitionEvent, runEvent } from "./events.ts"
import { toIncident } from "./incident.ts"
import { getDriver } from "./one-partition.ts"
import { createTimelineEvent, type QuorumText, type SurvivalEvent } from "./timeline-event.ts"

/** Something that happens to some processes of the real cluster. */
export interface OutageEvent {
  readonly says: string
  readonly does: OutageEventKind
  readonly servers: readonly LayoutServer[]
  /** Whether they come back with an empty disk, even if their storage is persistent. */
  readonly losesDisk?: true
}

/**
 * One partition of a real cluster after some events. Every cell of the table, every verdict and every timeline is read
 * from such runs.
 *
 * Invariants:
 * 1. A run is immutable. `applyOutageEvent` returns a new one, so runs can share their beginnings.
 * 2. The model's broker `n` is the real broker `replicas[n - 1]`. Other brokers are not in the model.
 * 3. `down` and `cutOff` list real servers, also those outside the model. With KRaft, they decide whether there is a
 *    quorum.
 */
export interface PartitionRun {
  readonly layout: ClusterLayout
  readonly replicas: readonly LayoutServer[]
  /** Where the partition was before the first event. */
  readonly placement: PartitionPlacement
  readonly driver: ClusterDriver
  readonly driverState: DriverState
  readonly down: readonly LayoutServer[]
  /** They run, and reach only each other. */
  readonly cutOff: readonly LayoutServer[]
  /** The voters that have come back with an empty disk, and have had no quorum to copy the metadata from. */
  readonly blank: readonly LayoutServer[]
  /** Whether all voters have come back with empty disks. They then agree that there are no topics. */
  readonly hasLostMetadata: boolean
  /** All that has happened, also the events that have rebuilt the present state. */
  readonly events: readonly OutageEvent[]
  readonly timeline: readonly SurvivalEvent[]
}

/** While no ZooKeeper server fails, one of them does what they all do together, and is much faster. */
const quorumFor = ({ metadata, servers }: ClusterLayout, needsEnsemble: boolean): ClusterLayout["metadata"] =>
  metadata.kind === "kraft" || needsEnsemble || servers.some(({ kind, isDown }) => kind === "zookeeper" && isDown)
    ? metadata
    : { kind: "zookeeper", servers: 1 }

const zooKeeperSeats = (servers: readonly LayoutServer[]): readonly number[] =>
  servers.flatMap(({ kind, seat }) => (kind === "zookeeper" ? (seat ?? []) : []))

/** A partition with all its replicas in sync, before any record. */
export function startEmptyRun(
  layout: ClusterLayout,
  placement: PartitionPlacement,
  needsEnsemble = false,
): PartitionRun {
  const { copies, minInsyncReplicas, uncleanElection } = placement
  const metadata = quorumFor(layout, needsEnsemble)
  const driver = getDriver({
    replicationFactor: copies.length,
    minInsyncReplicas,
    uncleanElection,
    metadata,
    ...(layout.profiles && { profiles: layout.profiles }),
  })
  const replicas = copies.map(({ broker }) => broker)
  let driverState = driver.atRest
  // A broker can lack the address of a ZooKeeper server only if the model has the whole ensemble.
  if (metadata === layout.metadata) {
    for (const [index, { unknownSeats: servers }] of replicas.entries()) {
      if (servers === undefined) continue
      driverState = runEvent(driver, driverState, { does: "forget", brokers: [index + 1], servers }) ?? driverState
    }
  }
  return {
    layout,
    replicas,
    placement,
    driver,
    driverState,
    down: [],
    cutOff: [],
    blank: [],
    hasLostMetadata: false,
    events: [],
    timeline: [],
  }
}

/**
 * A partition as it is now, with an acknowledged record. A replica that has left the ISR lacks the records that could
 * be acknowledged since then.
 */
export function startCurrentRun(
  layout: ClusterLayout,
  placement: PartitionPlacement,
  needsEnsemble = false,
): PartitionRun {
  const run = startEmptyRun(layout, placement, needsEnsemble)
  const { driver } = run
  const { copies, hasLeader } = placement
  const ids = (isWanted: (replica: PartitionPlacement["copies"][number]) => boolean): readonly BrokerId[] =>
    copies.flatMap((replica, index) => (isWanted(replica) ? [index + 1] : []))
  // The model starts healthy, so events rebuild the present state. Each replica outside the ISR leaves, and a record is
  // written without it. If there is a leader, those that run then come back without catching up. Otherwise the ISR
  // fails too.
  const leaving = ids(({ state }) => state !== "inSync").flatMap((id): readonly PartitionEvent[] => [
    { does: copies[id - 1]?.state === "eligible" ? "shutDown" : "fail", brokers: [id] },
    { does: "write" },
  ])
  const last: PartitionEvent = hasLeader
    ? { does: "comeBackLate", brokers: ids(({ state, broker }) => state !== "inSync" && !broker.isDown) }
    : { does: "fail", brokers: ids(({ state }) => state === "inSync") }
  const down = layout.servers.filter(({ isDown }) => isDown)
  // As a change of the quorum, `none` means that nothing changes.
  const quorum = locateQuorum({ ...run, down }) === "none" ? "lost" : "none"
  // If acks=all is rejected even in the healthy partition, the first record is written with acks=1, so that reads can
  // be probed.
  const first = runEvent(driver, run.driverState, { does: "write" }) === undefined ? "writeUnguaranteed" : "write"
  const events: readonly PartitionEvent[] = [{ does: first }, ...leaving, last]
  let { driverState } = run
  for (const event of [...events, { does: "fail", servers: zooKeeperSeats(down), quorum } as const])
    driverState = runEvent(driver, driverState, event) ?? driverState
  const others = down.filter((one) => !run.replicas.includes(one))
  const before = events.map(
    ({ does, brokers = [] }: PartitionEvent): OutageEvent => ({
      does,
      servers: run.replicas.filter((_, index) => brokers.includes(index + 1)),
      says: "",
    }),
  )
  return { ...run, driverState, down, events: [...before, { does: "fail", servers: others, says: "" }] }
}

/** Where the running voters have a quorum: `outside` a cut, where the clients are, `inside` it, or nowhere. */
export function locateQuorum({ layout, down, cutOff }: Pick<PartitionRun, "layout" | "down" | "cutOff">): Side {
  const running = votersOf(layout).filter((voter) => !down.includes(voter))
  const has = (isCutOff: boolean): boolean =>
    isQuorumIn(
      layout,
      running.filter((voter) => cutOff.includes(voter) === isCutOff),
    )
  if (has(false)) return "outside"
  return has(true) ? "inside" : "none"
}

type Side = "outside" | "inside" | "none"

/** The numbers that the model has for the brokers among some servers. */
export const modelIds = ({ replicas }: PartitionRun, servers: readonly LayoutServer[]): readonly BrokerId[] =>
  replicas.flatMap((replica, index) => (servers.includes(replica) ? [index + 1] : []))

/** Whether voters with empty disks can win an election, if those that are down come back together. That is a race. */
export const losesMetadata = ({ layout, down, blank }: PartitionRun): boolean =>
  isQuorumIn(layout, new Set([...blank, ...down.filter(({ isEphemeral }) => isEphemeral)]))

/** Whether empty voters can win an election although some voter still has the metadata, so that only some timings lose it. */
const isRaceForMetadata = (run: PartitionRun): boolean =>
  losesMetadata(run) &&
  votersOf(run.layout).some((one) => !run.blank.includes(one) && !(one.isEphemeral && run.down.includes(one)))

const returns: readonly OutageEventKind[] = ["comeBack", "comeBackLate"]

/** The run after an event. Undefined if that cannot happen. */
export function applyOutageEvent(run: PartitionRun, outageEvent: OutageEvent): PartitionRun | undefined {
  const { does, servers, says, losesDisk } = outageEvent
  const isStop = does === "fail" || does === "shutDown"
  const isReturn = returns.includes(does)
  // A return affects only servers that are down, and any other event only those that run.
  const changing = servers.filter((server) => run.down.includes(server) === isReturn)
  if ((isStop || isReturn) && changing.length === 0) return undefined
  const down = isStop ? [...run.down, ...changing] : run.down.filter((one) => !isReturn || !changing.includes(one))
  const cutOff = does === "cutOff" ? [...run.cutOff, ...changing] : run.cutOff
  const emptied = isReturn || does === "losePower" ? changing.filter((one) => losesDisk || one.isEphemeral) : []
  const driverState = runEvent(run.driver, run.driverState, {
    does,
    brokers: modelIds(run, changing),
    emptied: modelIds(run, emptied),
    servers: zooKeeperSeats(changing),
    quorum: quorumChange(run, { ...run, down, cutOff }, isReturn || does === "loseClients" ? [] : changing),
  })
  if (driverState === undefined) return undefined
  // As long as one voter has the metadata, it usually wins the election, and the others copy it.
  const empty = [...new Set([...run.blank, ...emptied])].filter((one) => one.seat !== undefined)
  const hasLostMetadata = run.hasLostMetadata || empty.length === votersOf(run.layout).length
  const hasSource = votersOf(run.layout).some((one) => !down.includes(one) && !empty.includes(one))
  const isCopied = hasSource && locateQuorum({ ...run, down, cutOff }) !== "none"
  const blank = isCopied ? empty.filter((one) => down.includes(one)) : empty
  const events = [...run.events, { ...outageEvent, servers: changing }]
  const next = { ...run, driverState, down, cutOff, blank, hasLostMetadata, events }
  const last = {
    ...createTimelineEvent(run, driverState, says, () => [describeQuorum(run), describeQuorum(next)]),
    toIncident: () => ({ ...toIncident(next), isRace: isRaceForMetadata(next) }),
  }
  return { ...next, timeline: [...run.timeline, last] }
}

/** The model has all KRaft controllers as one process, so it cannot say how many of them are gone. */
function describeQuorum(run: PartitionRun): QuorumText {
  const voters = votersOf(run.layout)
  const count = (some: readonly LayoutServer[], is: string): readonly string[] => {
    const { length } = voters.filter((voter) => some.includes(voter))
    return length === 0
      ? []
      : [`${length} of ${formatCount(voters.length, "voter")} ${length === 1 ? "is" : "are"} ${is}`]
  }
  const gone = [...count(run.down, "down"), ...count(run.cutOff, "cut off")].join(", and ")
  const isLost = !run.driver.hasZooKeeper && locateQuorum(run) === "none"
  if (run.hasLostMetadata && !isLost) return { isLost, says: "all voters have lost the metadata, so the topic is gone" }
  return { isLost, says: run.driver.hasZooKeeper ? "" : gone }
}

/**
 * What an event does to the KRaft quorum. The model has all controllers as one process, so they are counted here. The
 * failure of any voter is a failover, because the active controller is the worst one to lose. ZooKeeper's servers are
 * processes of the model, and need no such help.
 */
function quorumChange(
  before: PartitionRun,
  now: PartitionRun,
  gone: readonly LayoutServer[],
): NonNullable<PartitionEvent["quorum"]> {
  if (before.driver.hasZooKeeper) return "none"
  const was = locateQuorum(before)
  const is = locateQuorum(now)
  if (was === is) return is !== "none" && gone.some(({ seat }) => seat !== undefined) ? "failover" : "none"
  return ({ none: "lost", outside: "back", inside: "inside" } as const)[is]
}
