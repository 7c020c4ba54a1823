// An idempotent producer with two sends under way.
import { Kafka } from "kafkajs"

const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), logLevel: 0 })
const producer = kafka.producer({ idempotent: true })

async function send(id) {
  console.log(JSON.stringify({ quorate: "sent", id }))
  await producer.send({ topic: "orders", messages: [{ partition: 0, value: id }] })
  console.log(JSON.stringify({ quorate: "acknowledged", id }))
}

await producer.connect()
for (let round = 0; round < 5; round += 1) await Promise.all([send(`a${round}`), send(`b${round}`)])
await producer.disconnect()
