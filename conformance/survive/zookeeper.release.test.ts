import { afterAll, beforeAll, expect, test } from "vitest"
import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { shortTimeouts } from "../../tools/real-servers/kafka-settings.ts"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import { ZooKeeperEnsemble } from "../../tools/real-servers/zookeeper-ensemble.ts"
import { surviveLive } from "../../tools/survive/survive-live.ts"
import { HistoryRecorder } from "../../tools/wire/recorder/history.ts"
import type { TopicPartitionName } from "../../tools/wire/recorder/kafka/calls/call.ts"
import { fetchFrom, produce } from "../../tools/wire/recorder/kafka/calls/logs.ts"
import { KafkaClient } from "../../tools/wire/recorder/kafka/client.ts"
import { waitUntilInSync } from "../kafka/roles.ts"
import { expectSameLive, predict } from "./predictions.ts"

let ensemble: ZooKeeperEnsemble
let cluster: RealKafkaCluster
let client: KafkaClient
const acknowledged = new Map<TopicPartitionName, string[]>()

beforeAll(async () => {
  ensemble = await ZooKeeperEnsemble.start(4)
  const zookeeper = ensemble.servers.map(({ clientPort }) => `127.0.0.1:${clientPort}`).join(",")
  cluster = await RealKafkaCluster.start({
    ...{ release: "kafka-3.9.1", brokers: [1, 2, 3], controllers: [], zookeeper, settings: shortTimeouts },
  })
  client = new KafkaClient(cluster, new HistoryRecorder("kafka", {}, {}), "operator")
  expect(await canCreate("two", 2)).toBe(true)
  expect(await canCreate("one", 1)).toBe(true)
})
afterAll(async () => {
  client?.close()
  await cluster?.close()
  await ensemble?.close()
})

/** Seconds. A busy machine can delay a success, so we wait long for one that we expect. */
const patience = { forSuccess: 120, forFailure: 15 }

/** Whether something is possible once the cluster has got over a fault. */
async function isPossible(seconds: number, attempt: () => Promise<boolean>): Promise<boolean> {
  try {
    return await waitFor("a response", attempt, { seconds, pause: 300 })
  } catch {
    return false
  }
}

let written = 0

/** Asks every running broker, because one of them leads. */
const canWrite = (partition: TopicPartitionName, seconds = patience.forSuccess): Promise<boolean> =>
  isPossible(seconds, async () => {
    for (const broker of cluster.running) {
      written += 1
      const value = `r${written}`
      if ((await client.record(broker, produce(partition, [value]))).type !== "ok") continue
      acknowledged.set(partition, [...(acknowledged.get(partition) ?? []), value])
      return true
    }
    return false
  })

const canCreate = (name: string, minInsyncReplicas: number, seconds = patience.forSuccess): Promise<boolean> =>
  isPossible(seconds, async () => {
    const configs = [{ name: "min.insync.replicas", value: `${minInsyncReplicas}` }]
    const topic = { name, numPartitions: 1, replicationFactor: 3, assignments: [], configs }
    const controller = await cluster.controller()
    if (controller === undefined) return false
    await cluster.ask(controller, "CreateTopics", { topics: [topic], timeoutMs: 2500 })
    const metadata = await cluster.ask(controller, "Metadata", { topics: [{ name }] })
    return (metadata?.topics[0]?.partitions[0]?.leaderId ?? -1) >= 0
  })

test("the running cluster gets the answers of its files", async () => {
  await Promise.all(["one", "two"].map((topic) => waitUntilInSync(cluster, topic, 1)))
  await expectSameLive(cluster, ["1 broker", "2 ZooKeeper servers"])
})

test("two of four ZooKeeper servers are down: writes go on, and no topic can be created", async () => {
  const down = ["zookeeper-3", "zookeeper-4"]
  await Promise.all(down.map((server) => ensemble.processes.kill(server)))
  const { writes, newTopics } = predict(cluster, "2 ZooKeeper servers")
  expect({ writes: await canWrite("two-0"), newTopics: await canCreate("refused", 2, patience.forFailure) }).toEqual({
    writes,
    newTopics,
  })
  expect({ writes, newTopics }).toEqual({ writes: true, newTopics: false })
  for (const server of down) ensemble.restart(server)
  await ensemble.ready()
  await cluster.ready()
  expect(await canCreate("allowed", 2)).toBe(true)
})

test("one of three brokers is down: writes go on, and no topic with three copies can be created", async () => {
  await waitUntilInSync(cluster, "two", 1)
  await cluster.processes.kill("1")
  const { writes, newTopics } = predict(cluster, "1 broker")
  expect({ writes: await canWrite("two-0"), newTopics: await canCreate("missing", 2, patience.forFailure) }).toEqual({
    writes,
    newTopics,
  })
  expect({ writes, newTopics }).toEqual({ writes: true, newTopics: false })
  const { requirements } = await surviveLive(cluster.url, { events: 1, timeout: 60, require: ["broker 2"] })
  expect(requirements).toMatchObject([{ broken: "writes", topics: expect.arrayContaining(["two"]) }])
})

test("two of three brokers are down: writes stop with min.insync.replicas=2, and go on with 1", async () => {
  expect(await canWrite("one-0")).toBe(true)
  await cluster.processes.kill("2")
  expect([await canWrite("one-0"), await canWrite("two-0", patience.forFailure)]).toEqual([
    predict(cluster, "2 brokers", "--min-isr", "1").writes,
    predict(cluster, "2 brokers").writes,
  ])
  expect(predict(cluster, "2 brokers").writes).toBe(false)
})

test("once all brokers are back, every acknowledged record is there", async () => {
  for (const broker of [1, 2]) cluster.restart(broker)
  await cluster.ready()
  for (const [partition, values] of acknowledged) {
    const [leader = 0] = await waitUntilInSync(cluster, partition.slice(0, -2), 1)
    expect(await canWrite(partition)).toBe(true)
    const answer = await client.record(leader, fetchFrom(partition, 0))
    const read = answer.type === "ok" ? answer.records.map(([, value]) => value) : []
    expect(read).toEqual(expect.arrayContaining(values))
  }
  expect(predict(cluster, "2 brokers").keepsRecords).toBe(true)
})
