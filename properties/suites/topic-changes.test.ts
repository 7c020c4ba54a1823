import { assertRuns, clusterRuns, committedRecords, partitionsOf, type Simulation } from "quorate"
import { expect, test } from "vitest"
import { basic, expectCaught, parameters } from "./runs.ts"

const weights = { "delete-topic": 8, "add-partition": 2, reassign: 2 }
const topics = { orders: { replicationFactor: 2, minInsyncReplicas: 1, expandsTo: 2 } }
// Otherwise a write would create the deleted topic, and a producer would rightly resend an old record to the new one.
const kafka = { topics, "auto.create.topics.enable": false, retries: 0 }

const lastCreation = ({ results }: Simulation<"kraft" | "cluster">) =>
  results.findLastIndex(({ event }) => event === "create-topic orders")

/** At no time does a topic that was created again have a record from before. */
function check({ history }: Simulation<"kraft" | "cluster">) {
  for (const cluster of history) {
    const older = cluster.results.slice(0, Math.max(0, lastCreation(cluster))).flatMap(({ records }) => records)
    const stored = partitionsOf(cluster.state).flatMap((partition) => committedRecords(cluster.state, partition))
    if (cluster.result.event !== "delete-topic orders")
      expect(
        stored.filter(({ value }) => older.includes(value)),
        "records of the deleted topic",
      ).toEqual([])
  }
}

const cover = {
  "a topic with records is created again": [
    0.2,
    (cluster: Simulation<"kraft" | "cluster">) =>
      cluster.results.some(({ outcome }, at) => outcome === "acknowledged" && at < lastCreation(cluster)),
  ],
} as const

test.each([
  { mode: "ZooKeeper", model: "cluster" },
  { mode: "KRaft", model: "kraft" },
] as const)("$mode: a topic that is created again begins empty", ({ model }) => {
  const setup = { model, config: { kafka }, properties: ["deleted-topics-stay-deleted"] }
  assertRuns(clusterRuns(setup, { ...basic, weights }), { ...parameters(30), check, cover })
})

test("ZooKeeper twin: a broker without topic ids keeps the log of a deleted topic", () => {
  const config = { kafka: { ...kafka, stopReplica: "keepsLog", topicIds: "off" } } as const
  const runs = clusterRuns({ model: "cluster", config, properties: ["none"] }, { ...basic, weights })
  expectCaught(() => assertRuns(runs, { ...parameters(30), check }), "records of the deleted topic", 30)
})
