import { Kafka, logLevel } from "kafkajs"
import { startCluster } from "quorate"
import { expect, onTestFinished, test } from "vitest"

test("each order is read, although requests fail", { timeout: 180_000 }, async () => {
  const cluster = await startCluster({ topics: { orders: 1 } })
  const kafka = new Kafka({ brokers: cluster.brokers, logLevel: logLevel.NOTHING })
  const producer = kafka.producer()
  const consumer = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 50, heartbeatInterval: 100 })
  onTestFinished(() => Promise.all([producer.disconnect(), consumer.disconnect()]).then(cluster.stop))

  const crash = cluster.at({ api: "Produce", count: 2, moment: "appended" }, ({ broker }) => cluster.crash(broker))
  const loss = cluster.at({ api: "OffsetCommit" }, (request) => request.lose())
  const rebalance = cluster.at({ api: "Heartbeat", error: "REBALANCE_IN_PROGRESS" })

  await producer.connect()
  for (const value of ["first", "second"]) await producer.send({ topic: "orders", messages: [{ value }] })

  const read = new Set<string>()
  await consumer.subscribe({ topic: "orders", fromBeginning: true })
  await consumer.run({ eachMessage: async ({ message }) => void read.add(`${message.value}`) })
  await expect.poll(() => [crash, loss, rebalance].every((fault) => fault.hasFired), { timeout: 60_000 }).toBe(true)
  // All three faults can fire before the consumer has read the second order.
  await expect.poll(() => [...read], { timeout: 60_000 }).toEqual(["first", "second"])
})
