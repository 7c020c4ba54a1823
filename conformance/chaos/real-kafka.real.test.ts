import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { testApplication } from "../../tools/index.ts"

/** Whatever the timing, it loses the order whose invoice is rejected, and no other. */
const forwarder = `
  import { Kafka, logLevel } from "kafkajs"
  const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), logLevel: logLevel.NOTHING })
  const producer = kafka.producer()
  const consumer = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 500 })
  consumer.on(consumer.events.CRASH, () => process.exit(1))
  await producer.connect()
  await consumer.subscribe({ topic: "orders", fromBeginning: true })
  await consumer.run({
    async eachMessage(order) {
      try {
        await producer.send({ topic: "invoices", messages: [{ key: order.message.key, value: "invoice" }] })
      } catch (error) {
        if (error.type !== "MESSAGE_TOO_LARGE") throw error
      }
    },
  })`

test("real brokers confirm that an ignored send error loses a record, and the control passes", async () => {
  const logs = mkdtempSync(join(tmpdir(), "quorate-real-"))
  onTestFinished(() => rmSync(logs, { recursive: true }))
  const report = await testApplication([process.execPath, "--input-type=module", "-e", forwarder], {
    input: "orders",
    output: "invoices",
    plan: [{ kind: "fail", at: "record", count: 1 }],
    real: true,
    parallel: 1,
    // No broker crashes here, so none needs to be fenced when the machine is busy.
    set: { "broker.session.timeout.ms": 60_000 },
    logs,
  })
  expect(report).toMatchObject({
    doubts: [],
    verdict: "violated",
    servers: { release: "kafka-4.4.0", count: 3 },
    failure: { property: "at-least-once" },
  })
  const confirmation = report.failure?.confirmation
  expect(confirmation?.control?.["at-least-once"]).toBeGreaterThan(0)
  expect(confirmation?.requests.map(({ line }) => line).join("\n")).toMatch(/Produce v7 .* MESSAGE_TOO_LARGE/)
})
