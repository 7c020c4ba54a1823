import { expect, onTestFinished, test } from "vitest"
import { ProbeApplication, partitions, topic } from "./application.ts"
import { startCombinedNodes } from "./combined-nodes.ts"
import { eventually, fetchLeaders, keepsWorking } from "./observations.ts"
import { predict } from "./predictions.ts"

test("the offsets have more copies than there are brokers: their topic is not created, and groups stop", async () => {
  const cluster = await startCombinedNodes("kafka-4.4.0", [1], {
    "default.replication.factor": 1,
    "min.insync.replicas": 1,
    "transaction.state.log.replication.factor": 1,
    "transaction.state.log.min.isr": 1,
  })
  onTestFinished(() => cluster.close())
  const application = new ProbeApplication(cluster)
  await eventually(() => application.createTopic(topic, partitions.length))
  expect(await keepsWorking(cluster, () => application.useGroups())).toBe(false)
  // The control: Kafka creates the other internal topic, although it is requested later.
  await eventually(() => application.useTransactions())
  const groups = await keepsWorking(cluster, () => application.useGroups())
  expect(Object.keys(await fetchLeaders(cluster)).toSorted()).toEqual(["__transaction_state", topic])
  expect(groups).toBe(false)
  expect(predict(cluster, "nothing", "--brokers", "1")).toMatchObject({
    groups,
    transactions: true,
  })
})
