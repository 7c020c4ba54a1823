import { expect, onTestFinished, test } from "vitest"
import { RealCluster } from "../../tools/real/cluster/real-cluster.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"

test("a round shows what happens beside its move: a lost session spoils it, and a broker that ends is named", async () => {
  const cluster = await RealCluster.start(
    { release: "kafka-4.4.0", mode: "kraft", brokers: 2, quorum: 1 },
    { sessionMs: 8000 },
  )
  onTestFinished(() => cluster.close())
  const { processes } = cluster.kafka
  await cluster.send({ orders: { is: "create", assignment: [[2, 1]], minInsyncReplicas: 1, uncleanElection: false } })
  await waitFor("the topic", async () => (await cluster.look())?.topics?.orders?.[0]?.end === 0, startupPolling)

  // A busy machine does this to a broker.
  processes.pause("2")
  const isFenced = async () => (await cluster.kafka.ask(1, "Metadata", { topics: [] }))?.brokers.length === 1
  await waitFor("the end of the session", isFenced, startupPolling)
  processes.resume("2")
  await expect(cluster.rest()).rejects.toMatchObject({
    kind: "disturbed",
    message: expect.stringContaining("lost its session"),
  })

  await processes.kill("2")
  expect(await cluster.perform({ requests: { orders: { is: "write", record: 7, acks: 1 } } })).toMatchObject({
    answers: { orders: "NONE" },
    topics: { orders: [{ leader: 1, isr: [1], logs: { 1: [7] }, end: 1 }] },
    lockedOut: [2],
  })
})
