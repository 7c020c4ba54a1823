import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import type { KafkaResponses } from "../../tools/wire/kafka/messages.ts"
import { RequestFailedError } from "./application.ts"

const polling = { seconds: 90, pause: 200 }

/** Repeats an attempt until it has a result. */
export async function eventually<Result>(attempt: () => Promise<Result>): Promise<Result> {
  let failure = "none"
  const once = () =>
    attempt().then(
      (result) => ({ result }),
      (error) => {
        if (!(error instanceof RequestFailedError)) throw error
        failure = error.message
        return undefined
      },
    )
  try {
    return (await waitFor("an attempt to succeed", once, polling)).result
  } catch (cause) {
    throw new Error(`${cause} The last failure was: ${failure}`, { cause })
  }
}

/** Answers that follow from the metadata alone, so they stay until it changes. A slow cluster gives other responses, or none. */
const refusal =
  /^FindCoordinator: COORDINATOR_NOT_AVAILABLE$|: (LEADER_NOT_AVAILABLE|NOT_ENOUGH_REPLICAS|INVALID_REPLICATION_FACTOR)$/

const refusalsNeeded = 5

/**
 * Whether something continues once the cluster has got over a fault. It stops only if Kafka rejects it several times in a row.
 * Silence is no proof of that, so it ends in an error.
 */
export async function keepsWorking(cluster: RealKafkaCluster, attempt: () => Promise<void>): Promise<boolean> {
  await waitFor("the cluster to recover from the fault", () => isSettled(cluster), polling)
  let refusals = 0
  return eventually(async () => {
    try {
      await attempt()
      return true
    } catch (error) {
      const isRefused = error instanceof RequestFailedError && refusal.test(error.message) && (await isSettled(cluster))
      refusals = isRefused ? refusals + 1 : 0
      if (refusals === refusalsNeeded) return false
      throw error
    }
  })
}

/**
 * Whether the cluster has got over a fault: every running broker lists exactly the running brokers. Each partition has all its
 * running replicas in the ISR, and one of them leads.
 */
async function isSettled(cluster: RealKafkaCluster): Promise<boolean> {
  const { running } = cluster
  const isCurrent = (view: KafkaResponses["Metadata"] | undefined): boolean =>
    view?.brokers.length === running.length &&
    view.brokers.every(({ nodeId }) => running.includes(nodeId)) &&
    partitionsIn(view).every(({ leaderId, replicaNodes, isrNodes }) => {
      const living = replicaNodes.filter((replica) => running.includes(replica))
      return living.length === 0 || (living.includes(leaderId) && living.every((replica) => isrNodes.includes(replica)))
    })
  return (await fetchMetadata(cluster)).every(isCurrent)
}

/** Waits until all brokers are in all their ISRs, and lead the partitions that prefer them. */
export async function waitUntilSettled(cluster: RealKafkaCluster): Promise<void> {
  const isAtRest = async (): Promise<boolean> => {
    if (!(await isSettled(cluster))) return false
    const isBalanced = (await fetchMetadata(cluster)).every(
      (view) => view && partitionsIn(view).every(({ leaderId, replicaNodes }) => leaderId === replicaNodes[0]),
    )
    const election = { electionType: 0, topicPartitions: null, timeoutMs: 2000 }
    if (!isBalanced) await cluster.ask(cluster.running[0] ?? 0, "ElectLeaders", election)
    return isBalanced
  }
  await waitFor("the cluster to settle", isAtRest, startupPolling)
}

/** The sorted leaders of the partitions of each topic. */
export async function fetchLeaders(
  cluster: RealKafkaCluster,
): Promise<{ readonly [topic: string]: readonly number[] }> {
  const { topics } = await waitFor("metadata", async () => (await fetchMetadata(cluster))[0])
  return Object.fromEntries(
    topics.map(({ name, partitions }) => [name, partitions.map(({ leaderId }) => leaderId).toSorted()]),
  )
}

const fetchMetadata = (cluster: RealKafkaCluster) =>
  Promise.all(cluster.running.map((broker) => cluster.ask(broker, "Metadata", { topics: null })))

const partitionsIn = ({ topics }: KafkaResponses["Metadata"]) => topics.flatMap(({ partitions }) => partitions)
