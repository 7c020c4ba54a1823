// It trusts kafkajs to restart its consumer after errors that can pass.
import kafkajs from "kafkajs"

const retry = { retries: 3, initialRetryTime: 50 }
const kafka = new kafkajs.Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), logLevel: 0, retry })
const consumer = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 200, heartbeatInterval: 300, retry })
consumer.on(consumer.events.CRASH, ({ payload: { error, restart } }) => {
  if (restart) return
  console.log(`gave up: ${error.message}`)
  process.exit(0)
})
await consumer.connect()
await consumer.subscribe({ topic: "orders", fromBeginning: true })
await consumer.run({ eachMessage: async ({ message }) => console.log(`{"quorate":"processed","id":"${message.key}"}`) })
