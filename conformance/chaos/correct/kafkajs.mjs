// A correct forwarder with the default timers and retries.
import { Kafka } from "kafkajs"

const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(",") })
const [producer, consumer] = [kafka.producer(), kafka.consumer({ groupId: "billing" })]
consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1))
await producer.connect()
await consumer.subscribe({ topic: "orders", fromBeginning: true })
await consumer.run({
  eachMessage: ({ message: { key, value } }) => producer.send({ topic: "invoices", messages: [{ key, value }] }),
})
