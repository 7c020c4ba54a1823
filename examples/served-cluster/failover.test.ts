import { Kafka, logLevel } from "kafkajs"
import { startCluster } from "quorate"
import { expect, onTestFinished, test } from "vitest"

test("orders survive the crash of their leader", { timeout: 60_000 }, async () => {
  const cluster = await startCluster({ topics: { orders: 1 } })
  const kafka = new Kafka({ brokers: cluster.brokers, logLevel: logLevel.NOTHING })
  const producer = kafka.producer()
  const consumer = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 50 })
  onTestFinished(() => Promise.all([producer.disconnect(), consumer.disconnect()]).then(cluster.stop))

  await producer.connect()
  await producer.send({ topic: "orders", messages: [{ value: "first" }] })
  cluster.crash(cluster.leaderOf("orders", 0))
  await producer.send({ topic: "orders", messages: [{ value: "second" }] })

  const read: string[] = []
  await consumer.subscribe({ topic: "orders", fromBeginning: true })
  await consumer.run({ eachMessage: async ({ message }) => void read.push(`${message.value}`) })
  await expect.poll(() => read, { timeout: 30_000 }).toEqual(["first", "second"])
})
