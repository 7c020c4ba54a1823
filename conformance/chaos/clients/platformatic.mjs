// It starts again after a lost connection, and gives up if the brokers keep refusing its fetch.
import { inspect } from "node:util"
import { Consumer } from "@platformatic/kafka"

const bootstrapBrokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(",")
const consumer = new Consumer({ clientId: "app", groupId: "billing", bootstrapBrokers, maxWaitTime: 200, retryDelay: 200 })
const stream = await consumer.consume({ topics: ["orders"], mode: "committed", fallbackMode: "earliest", autocommit: false })
try {
  for await (const record of stream) {
    console.log(`{"quorate":"processed","id":"${record.key}"}`)
    await record.commit()
  }
} catch (error) {
  const text = inspect(error, { depth: 9 })
  console.log(`gave up: ${error.message} ${text.match(/apiId: \S+/g)}`)
  process.exit(error.message.startsWith("fetch") && !text.includes("NetworkError") ? 0 : 1)
}
