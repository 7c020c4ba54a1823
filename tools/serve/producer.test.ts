import { expect, onTestFinished, test } from "vitest"
import { startCluster } from "./index.ts"

test("produce stores bytes unchanged", async () => {
  const cluster = await startCluster({ brokers: 1, controllers: 1, topics: { a: 1 } })
  onTestFinished(() => cluster.stop())
  const bytes = Uint8Array.of(9, 0, 200, 1).subarray(1)
  await cluster.produce("a", { key: bytes, value: bytes, headers: { none: null } })
  expect(cluster.records("a", { encoding: "base64" })).toMatchObject([
    { key: "AMgB", value: "AMgB", headers: [["none", null]] },
  ])
})
