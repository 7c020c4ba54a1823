import { QuorateError } from "../../../src/support/errors.ts"
import type { CaughtRequest, ServedCluster, StoredRecord } from "../../serve/index.ts"
import { startCluster } from "../../serve/index.ts"
import type { ChaosSetup } from "../options/resolved.ts"
import type { ChaosCluster, ClusterFaults } from "./interface.ts"
import { explainRefusal } from "./refusals.ts"
import { brokerSettings, initialTopics } from "./settings.ts"

/* Implements `ChaosCluster` with the in-memory cluster of `quorate serve`. */

/** What a partition holds, or nothing while it has no leader. */
function unlessLeaderless<T>(read: () => readonly T[]): readonly T[] {
  try {
    return read()
  } catch (error) {
    if (error instanceof QuorateError) return []
    throw error
  }
}

const readRecords = (served: ServedCluster, topic: string, from: readonly number[] = []): readonly StoredRecord[] =>
  unlessLeaderless(() => served.records(topic, { from, encoding: "base64" }))

/**
 * Creates the internal topics, and returns the coordinators that exist. A cluster with fewer brokers than such a topic
 * has replicas lacks its coordinator, as real Kafka does.
 */
const startCoordinators = (served: ServedCluster): readonly ("groups" | "transactions")[] =>
  (["groups", "transactions"] as const).filter((of) => unlessLeaderless(() => [served.coordinatorOf(of)]).length > 0)

function adaptFaults(served: ServedCluster): ClusterFaults {
  const { inject } = served
  return {
    crash: (broker) => inject("crash", broker),
    shutDown: (broker) => inject("shutDown", broker),
    loseDisk: (broker) => inject("loseDisk", broker),
    holdLeader: (broker) => inject("holdLeader", broker),
    holdBack: (broker) => inject("holdBack", broker),
    cutClients: (broker) => inject("cut", broker, "clients"),
    async moveLeaders(partitions) {
      for (const { topic, index } of partitions) inject("moveLeader", topic, index)
    },
    async moveCoordinators() {
      for (const of of startCoordinators(served)) inject("moveCoordinator", of)
    },
    async compact(topic) {
      const before = readRecords(served, topic)
      inject("compact", topic)
      const left = new Set(readRecords(served, topic).map(({ partition, offset }) => `${partition} ${offset}`))
      return before.filter(({ partition, offset }) => !left.has(`${partition} ${offset}`))
    },
    rejectWrite: async (request) => (request as CaughtRequest).fail("MESSAGE_TOO_LARGE"),
    expire: async (isChosen) => served.expire(isChosen),
    phase: () => "steady",
    isReplicationHeld: () => served.status().faults.some((command) => command.startsWith("hold")),
  }
}

export function adaptServedCluster(served: ServedCluster): ChaosCluster {
  const { brokers, watch, timeouts, stop, listen } = served
  return {
    brokers,
    watch,
    timeouts,
    stop,
    listen,
    model: served,
    faults: adaptFaults(served),
    finish: async () => served.expire(({ kind }) => kind === "transaction"),
    partitions: () =>
      Object.entries(served.status({ internal: true }).partitions).map(([name, status]) => {
        const dash = name.lastIndexOf("-")
        return { ...status, topic: name.slice(0, dash), index: Number(name.slice(dash + 1)) }
      }),
    brokerState: (broker) => served.status().brokers[broker],
    // The last argument is the time for which the write retries through faults.
    produce: (topic, record) => served.produce(topic, record, Number.POSITIVE_INFINITY),
    records: (topic, from) => readRecords(served, topic, from),
    committedOffsets: (group) =>
      unlessLeaderless(() => {
        const offsets = Object.entries(served.committedOffsets(group))
        const broker = served.coordinatorOf("groups")
        return offsets.map(([partition, offset]) => ({ partition, offset, broker }))
      }),
    memberIds: (group) => served.status().groups[group]?.members.map(({ memberId }) => memberId) ?? [],
  }
}

/** Starts the in-memory cluster of one run. */
export async function startServedCluster(
  setup: ChaosSetup,
  onRefusal: (message: string) => void,
): Promise<ChaosCluster> {
  const { brokers, port, kafka, application } = setup
  function log(line: string): void {
    const refusal = explainRefusal(line, kafka)
    if (refusal) onRefusal(refusal)
  }
  const served = await startCluster({
    log,
    brokers,
    port,
    kafka,
    topics: initialTopics(setup),
    set: brokerSettings(setup),
  })
  try {
    // Faults must spare the replicas of the internal topics, so these exist from the start.
    startCoordinators(served)
  } catch (error) {
    await served.stop()
    throw error
  }
  // A client that a function has left behind may still dial these ports. Only the user's commands need them.
  if (typeof application === "function" && !setup.beforeRun) await served.listeners.main?.close()
  return adaptServedCluster(served)
}
