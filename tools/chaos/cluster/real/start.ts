import { groupBy } from "../../../../src/support/collections.ts"
import { QuorateError } from "../../../../src/support/errors.ts"
import type { NewTopic } from "../../../real-servers/admin-client.ts"
import { RealKafkaCluster } from "../../../real-servers/kafka-cluster.ts"
import { checkRelease } from "../../../real-servers/releases.ts"
import { errorCode } from "../../../wire/kafka/errors.ts"
import { closeServersOnStop } from "../../core/real.ts"
import type { ChaosSetup } from "../../options/resolved.ts"
import type { RealServers } from "../../types.ts"
import { isCoordinatorTopic, offsetsTopic, transactionsTopic } from "../internal-topics.ts"
import { startServedCluster } from "../served.ts"
import { DirectClient } from "./client.ts"
import { LogMirror } from "./logs.ts"
import { RealMetadata } from "./metadata.ts"

/**
 * The transaction timeout in the request with which `waitForCoordinators` tries the transaction coordinator. The
 * coordinator also uses it for its own write: if that is not replicated in time, it reports that it is not available.
 */
const transactionTimeoutMs = 1000

/** Real brokers that serve the topics of a run. */
export interface StartedBrokers {
  readonly client: DirectClient
  readonly metadata: RealMetadata
}

/** The topics with the replicas that the model gives them, so that a fault on a broker hits the same partitions. */
async function planTopics(setup: ChaosSetup): Promise<readonly NewTopic[]> {
  const model = await startServedCluster({ ...setup, port: undefined }, () => {})
  const byTopic = groupBy(model.partitions(), ({ topic }) => topic)
  await model.stop()
  return [...byTopic].map(([name, partitions]) => {
    const given = setup.topics?.[name]
    const own = typeof given === "object" ? given.settings : undefined
    const internal = { "cleanup.policy": "compact", "min.insync.replicas": partitions[0].minInsyncReplicas }
    const settings = isCoordinatorTopic(name) ? internal : (own ?? {})
    const assignment = partitions.toSorted((a, b) => a.index - b.index).map(({ replicas }) => replicas)
    return { name, assignment, settings }
  })
}

async function createTopics(setup: ChaosSetup, { client, metadata }: StartedBrokers): Promise<void> {
  const topics = await planTopics(setup)
  await client.until("the topics", async () => {
    const results = await client.adminAt(1).createTopics(topics)
    const invalid = results?.find((one) => one.errorCode === errorCode("INVALID_CONFIG"))
    if (invalid) throw new QuorateError("USAGE", `topic ${invalid.name}: ${invalid.errorMessage}`)
    return results?.every((one) => [0, errorCode("TOPIC_ALREADY_EXISTS")].includes(one.errorCode))
  })
  const logs = new LogMirror(client, metadata)
  await client.until(
    "the leaders",
    async () =>
      (await metadata.refresh()) &&
      topics.every(({ name }) => metadata.find(name)) &&
      metadata.isSettled &&
      logs.refresh(),
  )
}

/** New brokers reject the first requests while they load their coordinators and get producer ids. No plan has asked for that fault. */
async function waitForCoordinators({ client, metadata }: StartedBrokers): Promise<void> {
  const succeeds = async (asked: Promise<{ readonly errorCode: number } | undefined>) => (await asked)?.errorCode === 0
  const transaction = { transactionalId: "quorate", transactionTimeoutMs }
  await Promise.all([
    ...metadata.up.map((broker) =>
      client.until("producer ids", () => succeeds(client.ask(broker, "InitProducerId", {}))),
    ),
    client.until("the group coordinator", () =>
      succeeds(client.ask(metadata.find(offsetsTopic)?.leader, "OffsetFetch", { groupId: "quorate" })),
    ),
    client.until("the transaction coordinator", () =>
      succeeds(client.ask(metadata.find(transactionsTopic)?.leader, "InitProducerId", transaction)),
    ),
  ])
}

/** Starts brokers that are also the controllers. Undefined if the check was stopped meanwhile. */
export async function startBrokers(
  setup: ChaosSetup,
  { release, count, settings }: RealServers,
  onStep: (step: string) => void,
): Promise<StartedBrokers | undefined> {
  checkRelease(release, "kraft")
  const shouldStop = (): boolean => setup.shouldStop?.() === true
  const brokers = Array.from({ length: count }, (_, index) => index + 1)
  let client: DirectClient | undefined
  try {
    const plan = { release, brokers, controllers: brokers, settings, hasRelays: true }
    client = new DirectClient(await closeServersOnStop(RealKafkaCluster.start(plan), shouldStop), shouldStop)
    const started = { client, metadata: new RealMetadata(client) }
    onStep("creating the topics")
    await createTopics(setup, started)
    await waitForCoordinators(started)
    return started
  } catch (error) {
    await client?.close()
    if (shouldStop()) return undefined
    if (error instanceof QuorateError) throw error
    throw new QuorateError("UNREACHABLE", `${release}: ${(error as Error).message}`, { cause: error })
  }
}
