import { spawn } from "node:child_process"
import { join } from "node:path"
import { describe, expect, onTestFinished, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { until } from "../../test/helpers/time.ts"
import { type ServedCluster, startCluster } from "../../tools/index.ts"
import { KafkaConnection } from "../../tools/wire/kafka/connection.ts"
import { newBatch } from "../../tools/wire/kafka/records/batch.ts"
import { writeBatches } from "../../tools/wire/kafka/records.ts"
import { type ClientLibrary, installProgram } from "./install.ts"

/* Each of these releases fetches a batch forever, if compaction has removed its last record and no other batch follows in the response. */
const bugs = [
  { id: "kafkajs#562", name: "kafkajs", faulty: "1.11.0", fixed: "1.12.0", file: "kafkajs-reader.mjs" },
  {
    id: "kafka-go#813",
    name: "github.com/segmentio/kafka-go",
    faulty: "v0.4.27",
    fixed: "v0.4.28",
    file: "kafka-go-reader.go",
  },
]

/** A reader that makes progress needs at most four. */
const fetchesMax = 30

/** Offset 2 supersedes offset 1, which ends the first batch. The readers' fetch size has room for one record. */
async function startWithTwoBatches(): Promise<ServedCluster> {
  const set = { "log.cleanup.policy": "compact" }
  const cluster = await startCluster({ brokers: 1, kafka: "3.9.1", topics: { prices: 1 }, set })
  onTestFinished(() => cluster.stop())
  const broker = await KafkaConnection.open({ host: "127.0.0.1", port: Number(new URL(cluster.url).port) })
  for (const keys of [["a", "b"], ["b"]]) {
    const batch = newBatch(keys.map((key) => ({ key, value: "v".repeat(1000), timestamp: Date.now() })))
    const topicData = [{ name: "prices", partitionData: [{ index: 0, records: writeBatches([batch]) }] }]
    await broker.call("Produce", { acks: -1, timeoutMs: 60_000, topicData })
  }
  broker.close()
  return cluster
}

/** The offsets that a reader prints until it reaches the end, or has fetched too often. */
async function offsetsRead(cluster: ServedCluster, library: ClientLibrary, file: string): Promise<readonly string[]> {
  const [program, ...args] = installProgram(library, join(packageRoot, "conformance/clients/gaps", file))
  const spinning = cluster.at({ api: "Fetch", count: fetchesMax }, () => {})
  const child = spawn(program, [...args, cluster.bootstrapServers], { stdio: ["ignore", "pipe", "inherit"] })
  let out = ""
  child.stdout.on("data", (chunk) => (out += chunk))
  await until(() => out.endsWith("2\n") || spinning.hasFired || child.exitCode !== null)
  expect(child.exitCode).toBeNull()
  child.kill("SIGKILL")
  return out.trim().split("\n")
}

describe.each(bugs)("$id", ({ name, faulty, fixed, file }) => {
  test.each([
    { version: faulty, does: "reads a log without a gap", compacts: false, offsets: ["0", "1", "2"] },
    { version: faulty, does: "gets stuck at the gap", compacts: true, offsets: ["0"] },
    { version: fixed, does: "skips the gap", compacts: true, offsets: ["0", "2"] },
  ])("$version $does", async ({ version, compacts, offsets }) => {
    const cluster = await startWithTwoBatches()
    if (compacts) cluster.compact("prices")
    expect(await offsetsRead(cluster, { name, version }, file)).toEqual(offsets)
  })
})
