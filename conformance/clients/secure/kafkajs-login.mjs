import { Kafka, logLevel } from "kafkajs"

const [brokers, ca, ...logins] = process.argv.slice(2)

for (const login of logins) {
  const [mechanism, password] = login.split(":")
  const sasl = { mechanism, username: "alice", password }
  const producer = new Kafka({ brokers: brokers.split(","), ssl: { ca }, sasl, connectionTimeout: 60_000, logLevel: logLevel.NOTHING }).producer()
  try {
    await producer.connect()
    await producer.send({ topic: "orders", messages: [{ value: login }] })
  } catch (error) {
    console.log(error.message)
  }
  await producer.disconnect()
}
