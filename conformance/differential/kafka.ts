import { readFileSync } from "node:fs"
import { join } from "node:path"
import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { isRetriable } from "../../tools/test/kafka/refusal.ts"
import { KafkaConnection } from "../../tools/wire/kafka/connection.ts"
import { errorName } from "../../tools/wire/kafka/errors.ts"
import type { Api, KafkaRequests, KafkaResponses } from "../../tools/wire/kafka/messages.ts"

export const releases = ["4.4.0", "3.9.1"] as const
export type ComparedRelease = (typeof releases)[number]

/** The broker settings of both servers. */
export const commonSettings = {
  "auto.create.topics.enable": true,
  "default.replication.factor": 1,
  "min.insync.replicas": 1,
  "group.initial.rebalance.delay.ms": 0,
  "group.consumer.heartbeat.interval.ms": 5000,
  "group.consumer.min.heartbeat.interval.ms": 5000,
  "replica.lag.time.max.ms": 30_000,
  "unclean.leader.election.interval.ms": 300_000,
  "max.connections": 1000,
  "log.cleaner.dedupe.buffer.size": 4_000_000,
  "log.cleaner.backoff.ms": 50,
  "offsets.topic.replication.factor": 1,
  "transaction.state.log.replication.factor": 1,
  "transaction.state.log.min.isr": 1,
  // With one thread each, requests of different connections are handled in the order of their arrival.
  "num.network.threads": 1,
  "num.io.threads": 1,
  "broker.session.timeout.ms": 600_000,
  "controller.quorum.append.linger.ms": 0,
  "group.coordinator.append.linger.ms": 0,
  "group.consumer.assignment.interval.ms": 0,
  "group.consumer.assignor.offload.enable": false,
  // A served cluster has no fetch sessions.
  "max.incremental.fetch.session.cache.slots": 0,
  // Retention would depend on the clocks.
  "log.initial.task.delay.ms": 86_400_000,
}

/** One KRaft broker whose responses depend on the order of the requests, and as little as possible on time. */
export const startKafka = (release: ComparedRelease): Promise<RealKafkaCluster> =>
  RealKafkaCluster.start({
    release: `kafka-${release}`,
    brokers: [1],
    controllers: [1],
    javaOptions: ["-Xmx768m"],
    settings: commonSettings,
  })

/** A request of the test itself, whose response is not compared. */
export async function ask<A extends Api>(
  server: KafkaConnection,
  api: A,
  request: KafkaRequests[A],
): Promise<KafkaResponses[A]> {
  const response = await server.call(api, request)
  if (typeof response === "string") throw new Error(`${api} got no response: ${response}`)
  return response
}

/** Whether `startKafka` has started the broker at a port with that release. The test would delete the topics of any other. */
export async function isTestBroker(port: number, release: ComparedRelease): Promise<boolean> {
  const kafka = await KafkaConnection.open({ host: "127.0.0.1", port }).catch(() => undefined)
  if (kafka === undefined) return false
  const folder = await fetchLogDir(kafka).finally(() => kafka.close())
  const hasTransactionVersion = kafka.levelOf("transaction.version") > 0
  const isOfRelease = hasTransactionVersion === (release === "4.4.0")
  return isOfRelease && folder.includes("quorate-servers-")
}

async function fetchLogDir(kafka: KafkaConnection): Promise<string> {
  const resources = [{ resourceType: 4, resourceName: "1", configurationKeys: ["log.dirs"] }]
  return `${(await ask(kafka, "DescribeConfigs", { resources })).results[0]?.configs[0]?.value}`
}

const fastPolling = { pause: 1 }

/** Makes a server create its internal topics, and waits until it has loaded them and has producer ids. */
export async function awaitCoordinators(server: KafkaConnection): Promise<void> {
  const key = "nobody"
  const isReady = async (): Promise<boolean> => {
    for (const keyType of [0, 1]) await ask(server, "FindCoordinator", { keyType, coordinatorKeys: [key] })
    const { groups } = await ask(server, "OffsetFetch", { groups: [{ groupId: key, topics: [] }] })
    const { transactionStates } = await ask(server, "DescribeTransactions", { transactionalIds: [key] })
    const results = [...groups, ...transactionStates, await ask(server, "InitProducerId", {})]
    return !results.some(({ errorCode }) => isRetriable({ error: errorName(errorCode) }))
  }
  await waitFor("the coordinators", isReady, fastPolling)
}

/** Kafka responds to EndTxn before it writes the markers. */
export async function awaitMarkers(kafka: KafkaConnection, id: string): Promise<void> {
  const isComplete = async (): Promise<boolean> => {
    const { transactionStates } = await ask(kafka, "DescribeTransactions", { transactionalIds: [id] })
    return !transactionStates[0]?.transactionState.startsWith("Prepare")
  }
  await waitFor(`the markers of ${id}`, isComplete, fastPolling)
}

/** Lets Kafka's cleaner make one pass over partition 0, which ends at `end`. No log is dirty enough for the ratio 1. */
export async function cleanOnce(kafka: KafkaConnection, topic: string, end: number): Promise<void> {
  async function setRatio(value: string): Promise<void> {
    const resources = [
      { resourceType: 2, resourceName: topic, configs: [{ name: "min.cleanable.dirty.ratio", value }] },
    ]
    await ask(kafka, "IncrementalAlterConfigs", { resources })
  }
  const checkpoints = join(await fetchLogDir(kafka), "cleaner-offset-checkpoint")
  await setRatio("0")
  await waitFor("the cleaner", () => readFileSync(checkpoints, "utf8").includes(`${topic} 0 ${end}\n`), { pause: 10 })
  await setRatio("1")
  await awaitMetadata(kafka, topic)
}

/**
 * Waits until the broker has applied all that the controller has decided. It sets and removes a quota for a client that does not
 * exist. A broker shows new metadata before it applies them, so only the second change proves that the first is complete.
 */
export async function awaitMetadata(kafka: KafkaConnection, client: string): Promise<void> {
  const entityType = "client-id"
  for (const remove of [false, true]) {
    const ops = [{ key: "producer_byte_rate", value: 1e9, remove }]
    await ask(kafka, "AlterClientQuotas", { entries: [{ entity: [{ entityType, entityName: client }], ops }] })
    const isShown = async (): Promise<boolean> => {
      const { entries } = await ask(kafka, "DescribeClientQuotas", { components: [{ entityType, match: client }] })
      return (entries?.length === 0) === remove
    }
    await waitFor("the broker's metadata", isShown, fastPolling)
  }
}
