// Applies an event to the model of one partition, and lets it settle. `effects` has the steps for each kind of event.
// Brokers have the model's numbers here, and `run.ts` translates the real ids.

import { applyEvent, crash, type QuorumChange, restartBrokers, withCuts, withQuorum } from "../../../driver/apply.ts"
import type { ClusterDriver, DriverState } from "../../../driver/driver.ts"
import { settle, settleWithClients } from "../../../driver/settle.ts"
import { type BrokerId, brokerProcess, clientProcess, type DataPlane } from "../../../model/broker/index.ts"
import { controllerProcess } from "../../../model/kraft/names.ts"
import { serverProcess } from "../../../model/zookeeper/state.ts"
import { cached } from "../../../support/collections.ts"
import { write } from "./clients.ts"
import { partition } from "./one-partition.ts"

/** Something that happens to the processes of the model, after which the cluster settles. */
export interface PartitionEvent {
  readonly does: OutageEventKind
  readonly brokers?: readonly BrokerId[]
  /** Of the brokers that come back, these have an empty disk. */
  readonly emptied?: readonly BrokerId[]
  /** ZooKeeper servers. */
  readonly servers?: readonly number[]
  /**
   * What the event does to the KRaft quorum. `none` means no change, and `inside` that the majority of the controllers
   * is among the processes that are cut off.
   */
  readonly quorum?: QuorumChange | "inside"
}

export type OutageEventKind = keyof typeof effects

type Effect = (
  driver: ClusterDriver,
  driverState: DriverState,
  event: Required<PartitionEvent>,
) => DriverState | undefined

/** How followers get records. */
const replicationActions = ["HandleFetch", "HandleFetchResponse", "RetryFetch"]

/**
 * Tells the model what an event does to the KRaft quorum. With `inside`, the quorum goes on behind the cut, which
 * `cutOff` handles.
 */
const quorumAfter = (
  driver: ClusterDriver,
  driverState: DriverState,
  { quorum }: Required<PartitionEvent>,
): DriverState => withQuorum(driver, driverState, quorum === "inside" ? "none" : quorum)

function comeBack(
  driver: ClusterDriver,
  driverState: DriverState,
  event: Required<PartitionEvent>,
  lagging: readonly BrokerId[],
): DriverState {
  const started = restartBrokers(
    driver,
    restartBrokers(driver, driverState, event.emptied, "withoutDisk"),
    event.brokers,
  )
  // This also lets the slow timers fire: the periodic elections of the controller, and the metadata refresh of clients.
  return settleWithClients(driver, { ...quorumAfter(driver, started, event), lagging })
}

/** Sends a record with acks=1, and holds back replication until the leader has acknowledged it. So no follower has it yet. */
function writeToLeader(driver: ClusterDriver, driverState: DriverState): DriverState | undefined {
  const sent = applyEvent(driver, driverState, "Produce", { partition, acks: "1" })
  const isAnswered = ({ clients }: DataPlane): boolean => clients[clientProcess(1)]?.pipeline.requests.length === 0
  return sent && settle(driver, sent, { without: replicationActions, until: isAnswered })
}

const effects = {
  fail: (driver, driverState, event) =>
    settle(driver, quorumAfter(driver, crash(driver, driverState, event.brokers, event.servers), event)),

  /** A combined node stops its broker first, and then its controller. */
  shutDown(driver, driverState, event) {
    const stopping = event.brokers.reduce(
      (now, broker) => applyEvent(driver, now, "ShutDownBroker", { broker }) ?? crash(driver, now, [broker]),
      driverState,
    )
    return settle(driver, quorumAfter(driver, settle(driver, stopping), event))
  },

  comeBack(driver, driverState, event) {
    const lagging = driverState.lagging.filter((broker) => !event.brokers.includes(broker))
    return comeBack(driver, driverState, event, lagging)
  },

  /** Brokers start again, and do not catch up, as if they had much to replicate. */
  comeBackLate: (driver, driverState, event) =>
    comeBack(driver, driverState, event, [...driverState.lagging, ...event.brokers]),

  /** Cuts brokers off from the ZooKeeper servers that their `zookeeper.connect` does not list. */
  forget(driver, driverState, { brokers, servers }) {
    const links = brokers.flatMap((broker) => servers.map((server) => [brokerProcess(broker), serverProcess(server)]))
    const cut = [...links, ...links.map((link) => link.toReversed())].reduce(
      (now, [from, to]) => applyEvent(driver, now, "CutLink", { from, to }) ?? now,
      driverState,
    )
    return settle(driver, cut)
  },
  /** A firewall keeps clients from a broker. It reaches all others, so it stays registered and keeps its partitions. */
  loseClients(driver, driverState, { brokers }) {
    const hidden = brokers.map(brokerProcess)
    return settle(
      driver,
      withCuts(driverState, (a, b) => hidden.includes(a) && b === clientProcess(1)),
    )
  },

  /** The processes of a site run on, and reach only each other. Clients are elsewhere. */
  cutOff(driver, driverState, event) {
    const inside = [...event.brokers.map(brokerProcess), ...event.servers.map(serverProcess)]
    if (event.quorum === "inside") inside.push(controllerProcess)
    const cut = withCuts(driverState, (a, b) => inside.includes(a) && !inside.includes(b))
    return settle(driver, quorumAfter(driver, cut, event))
  },

  /** A record that is rejected cannot be lost, so then nothing has happened. */
  write(driver, driverState) {
    const written = write(driver, driverState)
    return written.isAcknowledged ? written.driverState : undefined
  },

  /** Writes a record with acks=1, so that reads can be probed in a cluster in which acks=all never succeeds. */
  writeUnguaranteed(driver, driverState) {
    const written = writeToLeader(driver, driverState)
    return written && settle(driver, written)
  },

  /** Writes a record with acks=1, and stops before any follower has it, so that the next event can lose it. */
  writeEarly(driver, driverState) {
    const written = writeToLeader(driver, driverState)
    return written && { ...written, early: [...written.early, written.state.counters.records] }
  },

  /** All brokers stop at once, before their disks have the last record, because Kafka leaves flushing to the OS. */
  losePower(driver, driverState, { brokers, emptied }) {
    // Ephemeral brokers come back with an empty disk, and the others without the unflushed tail of their log.
    const off = restartBrokers(driver, crash(driver, driverState, brokers), emptied, "withoutDisk")
    return settle(driver, restartBrokers(driver, off, brokers, "withoutTail"))
  },
} satisfies Readonly<Record<string, Effect>>

const known = new WeakMap<DriverState, Map<string, DriverState | undefined>>()

/**
 * The cluster at rest after an event. Undefined if it cannot happen. Rows, timelines and partitions share many events,
 * and each is computed once.
 */
export function runEvent(
  driver: ClusterDriver,
  driverState: DriverState,
  event: PartitionEvent,
): DriverState | undefined {
  const { does, brokers = [], emptied = [], servers = [], quorum = "none" } = event
  if (!does.startsWith("write") && brokers.length + servers.length === 0 && quorum === "none") return driverState
  const events = cached(known, driverState, () => new Map<string, DriverState | undefined>())
  const effect: Effect = effects[does]
  return cached(events, `${does} ${brokers} ${emptied} ${servers} ${quorum}`, () =>
    effect(driver, driverState, { does, brokers, emptied, servers, quorum }),
  )
}
