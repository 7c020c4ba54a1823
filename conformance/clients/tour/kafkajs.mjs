import { Kafka, logLevel } from "kafkajs"

const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), logLevel: logLevel.NOTHING })

async function send(producer, value) {
  console.log("produce", value)
  const [{ baseOffset }] = await producer.send({ topic: "orders", messages: [{ value }] })
  console.log("ok", baseOffset)
}

const [plain, transactional] = [kafka.producer(), kafka.producer({ transactionalId: "tour" })]
await Promise.all([plain.connect(), transactional.connect()])
for (const value of ["r0", "r1", "r2", "r3", "r4"]) await send(plain, value)
for (const [number, end] of ["commit", "abort", "commit"].entries()) {
  const transaction = await transactional.transaction()
  console.log("begin")
  await send(transaction, `t${number}`)
  console.log(end)
  await transaction[end]()
  console.log("ok")
}
await send(plain, "last")

const consumer = kafka.consumer({ groupId: "tour" })
await consumer.subscribe({ topic: "orders", fromBeginning: true })
await consumer.run({ eachMessage: async ({ message }) => console.log(`read ${message.offset} ${message.value}`) })
