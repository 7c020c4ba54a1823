import { join } from "node:path"
import { afterAll, beforeAll, describe, expect, test } from "vitest"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { readCases } from "../../tools/test/files/cases.ts"
import { testServer } from "../../tools/test/test-server.ts"
import { folderOf } from "../servers/other-brokers.ts"
import { startHealthyKafka } from "./healthy-kafka.ts"

/** The other suites keep all cores busy, so a response may take long. */
const timeout = 60

const clean = { violations: [], tolerated: [], leftovers: [] }

/** One broker of 4.4.0 passes in `server-mutant-tests.ts`. */
describe.each([
  ["kafka-4.4.0", 3],
  ["kafka-3.9.1", 1],
] as const)("%s with %i brokers", (release, size) => {
  let cluster: RealKafkaCluster
  beforeAll(async () => {
    cluster = await startHealthyKafka(release, size, { "auto.create.topics.enable": true })
  })
  afterAll(() => cluster?.close())

  const topics = async () =>
    ((await cluster.ask(1, "Metadata", { topics: null }))?.topics ?? []).flatMap((one) =>
      one.isInternal ? [] : one.name,
    )

  test("keeps every rule", async () => {
    const report = await testServer(cluster.url, { runs: 56, timeout })
    expect(report).toMatchObject({ verdict: "passed", ...clean })
  })

  test("shows no divergence of the other brokers", async () => {
    const others = ["kfake", "librdkafka-mock"] as const
    const replay = others.flatMap((name) => readCases(join(folderOf(name), "divergences.yaml"), "kafka"))
    expect(await testServer(cluster.url, { replay, timeout })).toMatchObject({ verdict: "passed", ...clean })
  })

  test("has no topic or group left after an interrupt", async () => {
    let requests = 0
    const onProgress = (progress: { requests: number }) => {
      requests = progress.requests
    }
    const report = await testServer(cluster.url, { timeout, onProgress, shouldStop: () => requests > 300 })
    expect(report).toMatchObject({ verdict: "undecided", stoppedBy: "interrupt", ...clean })
    expect([await topics(), (await cluster.ask(1, "ListGroups", {}))?.groups]).toEqual([[], []])
  })

  test.runIf(size > 1)("is reached at advertised addresses only if the user allows it", async () => {
    const [first = ""] = cluster.url.split(",")
    await expect(testServer(first)).rejects.toThrow(/does not name: 127.0.0.1:\d+,127.0.0.1:\d+\n.*--allow-advertised/)
    const report = await testServer(first, { allowAdvertised: true, features: ["metadata"], runs: 2, timeout })
    expect(report).toMatchObject({ server: "3 brokers", verdict: "passed" })
  })

  test("is refused while it holds another topic, and keeps that topic if the user confirms", async () => {
    const orders = { name: "orders", numPartitions: 1, replicationFactor: 1 }
    await cluster.ask(1, "CreateTopics", { topics: [orders] }, { timeout: timeout * 1000 })
    await expect.poll(topics, { timeout: timeout * 1000 }).toEqual(["orders"])
    await expect(testServer(cluster.url)).rejects.toThrow(/other people's topics: orders\n.*--allow-shared/)
    const report = await testServer(cluster.url, { allowShared: true, features: ["topics"], runs: 4, timeout })
    expect([report.verdict, await topics()]).toEqual(["passed", ["orders"]])
  })
})
