import { join } from "node:path"
import { expect, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { testLocks } from "../../tools/index.ts"
import { installProgram } from "../clients/install.ts"
import { libraries } from "../clients/libraries.ts"

test("real ZooKeeper confirms the two leaders of the example", async () => {
  const scheduler = installProgram(libraries.kazoo, join(packageRoot, "examples/chaos/scheduler.py"))
  // With the example's 4 s, a busy machine could end a session without a fault.
  const set = { tickTime: 1000, minSessionTimeout: 10_000 }
  const report = await testLocks(scheduler, { plan: [{ kind: "silence" }], real: true, set, overlap: 4 })
  expect(report).toMatchObject({
    doubts: [],
    servers: { release: "zookeeper-3.9.4", count: 3 },
    failure: { property: "one-leader", confirmation: { control: { "one-leader": expect.any(Number) } } },
  })
  const chart = report.failure?.chart?.entries.map(({ says }) => says).join("\n")
  expect(chart).toMatch(/a session of (instance \d+) ends.* of \1 is deleted.*leads with token/s)
})
