import { Consumer, Producer } from "@platformatic/kafka"

const options = { clientId: "tour", bootstrapBrokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(",") }

async function send(producer, value) {
  console.log("produce", value)
  const { offsets } = await producer.send({ messages: [{ topic: "orders", value: Buffer.from(value) }] })
  console.log(`ok ${offsets[0].offset}`)
}

const plain = new Producer(options)
const transactional = new Producer({ ...options, idempotent: true, transactionalId: "tour" })
for (const value of ["r0", "r1", "r2", "r3", "r4"]) await send(plain, value)
for (const [number, end] of ["commit", "abort", "commit"].entries()) {
  const transaction = await transactional.beginTransaction()
  console.log("begin")
  await send(transaction, `t${number}`)
  console.log(end)
  await transaction[end]()
  console.log("ok")
}
await send(plain, "last")

const stream = await new Consumer({ ...options, groupId: "tour" }).consume({ topics: ["orders"], mode: "committed", fallbackMode: "earliest" })
for await (const { offset, value } of stream) console.log(`read ${offset} ${value}`)
