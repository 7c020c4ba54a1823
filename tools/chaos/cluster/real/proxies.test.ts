import { setTimeout as sleep } from "node:timers/promises"
import { expect, onTestFinished, test } from "vitest"
import { until } from "../../../../test/helpers/time.ts"
import { startCluster } from "../../../serve/index.ts"
import { ByteWriter } from "../../../wire/bytes.ts"
import { KafkaConnection } from "../../../wire/kafka/connection.ts"
import type { KafkaResponses } from "../../../wire/kafka/messages.ts"
import { apis } from "../../../wire/kafka/messages.ts"
import { newBatch } from "../../../wire/kafka/records/batch.ts"
import { writeBatch, writeBatches } from "../../../wire/kafka/records.ts"
import { reservePorts } from "../../../wire/ports.ts"
import { isListening } from "../../core/ports.ts"
import { BrokerProxies } from "./proxies.ts"
import { logRequest } from "./request-log.ts"

async function startProxies() {
  const cluster = await startCluster({ brokers: 1, topics: { orders: 1 } })
  const brokerPort = Number(cluster.brokers[0]?.split(":")[1])
  const lines: string[] = []
  const log = { clients: new Set<string>(), request: (_server: string, line: string) => lines.push(line) }
  const proxies = new BrokerProxies({
    brokerPorts: [brokerPort],
    prepare: async () => {},
    conclude: (request, fate) => logRequest(log, request, fate),
    onError: (error) => expect.unreachable(`${error}`),
  })
  const { ports, release } = await reservePorts(1)
  onTestFinished(() => proxies.close().then(cluster.stop).finally(release))
  await proxies.listen("instance 1", ports)
  const [port = 0] = ports
  const connect = () => KafkaConnection.open({ host: "127.0.0.1", port }, { timeout: 600_000 })
  const connection = await connect()
  function write(records = writeBatch(["a"])) {
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }]
    return connection.call("Produce", { acks: -1, timeoutMs: 600_000, topicData }, { version: 9 })
  }
  return { cluster, proxies, brokerPort, port, connect, connection, write, lines }
}

test("each version of Metadata names the proxy", async () => {
  const { connection, port } = await startProxies()
  for (let version = 0; version <= apis.Metadata.versions[1]; version += 1)
    expect(await connection.call("Metadata", { topics: [] }, { version })).toMatchObject({ brokers: [{ port }] })
})

test("a record that looks like a broker's address stays as it is", async () => {
  const { connection, brokerPort, write } = await startProxies()
  const value = new ByteWriter().bytes(Buffer.from("127.0.0.1")).number("int32", brokerPort).done()
  await write(writeBatches([newBatch([{ value, timestamp: 1 }])]))
  const topics = [{ topic: "orders", partitions: [{ partition: 0, partitionMaxBytes: 1000 }] }]
  const fetched = (await connection.call("Fetch", { topics }, { version: 12 })) as KafkaResponses["Fetch"]
  expect(fetched.responses[0]?.partitions[0]?.records?.includes(value)).toBe(true)
})

test.each([
  ["received", 0, "the broker never gets it"],
  ["done", 1, "ok orders-0@0, but the response is lost"],
])("a write that is lost at %s leaves %i records", async (wanted, count, fate) => {
  const { cluster, proxies, write, lines } = await startProxies()
  proxies.watch((request, moment) => moment === wanted && request.lose())
  expect(await write()).toBe("NETWORK_EXCEPTION")
  expect(cluster.records("orders")).toHaveLength(count)
  expect(lines).toContain(`instance 1: Produce v9 acks=-1 orders-0 (1 record) → ${fate}`)
})

test("a hold that begins at a request keeps it from the broker, and lets others pass", async () => {
  const { cluster, proxies, connect, write } = await startProxies()
  const written = write()
  const release = await new Promise<() => void>((resolve) => {
    const unwatch = proxies.watch(() => {
      unwatch()
      resolve(proxies.hold(({ api }) => api === "Produce"))
    })
  })
  await connect()
  expect(cluster.records("orders")).toHaveLength(0)
  release()
  await written
  expect(cluster.records("orders")).toHaveLength(1)
})

test("of a client that has left, the delayed write arrives, and those behind it do not", async () => {
  const { cluster, proxies, connection, write, lines } = await startProxies()
  proxies.watch((request, moment) => {
    if (moment !== "received") return
    request.hold(until(() => !request.isOpen()))
    connection.close()
  })
  await Promise.all([write(), write()])
  await until(() => lines.some((line) => line.includes("the client has disconnected")))
  expect(cluster.records("orders")).toHaveLength(1)
})

test("a broker is unreachable until the last of its cuts ends", async () => {
  const { proxies, port, connect, connection } = await startProxies()
  const undoFirst = proxies.cut(1)
  const undoSecond = proxies.cut(1)
  await until(() => !connection.isOpen)
  undoFirst()
  await expect(connect()).rejects.toThrow()
  undoSecond()
  while (!(await isListening(port))) await sleep(10)
  expect((await connect()).isOpen).toBe(true)
})
