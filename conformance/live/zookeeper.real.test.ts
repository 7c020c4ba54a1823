import { expect, test } from "vitest"
import { ZooKeeperEnsemble } from "../../tools/real-servers/zookeeper-ensemble.ts"
import { zooKeeperModel } from "../../tools/strict/zookeeper/index.ts"
import { testServer } from "../../tools/test/test-server.ts"

const features = zooKeeperModel.features.map(({ name }) => name)

test("three real ZooKeeper servers keep every rule of the strict model", async () => {
  const ensemble = await ZooKeeperEnsemble.start()
  try {
    const report = await testServer(ensemble.url, { features, runs: 200 })
    expect(report).toMatchObject({ verdict: "passed", violations: [], tolerated: [], leftovers: [] })
    const rules = report.features.filter(({ name }) => features.includes(name)).flatMap((feature) => feature.rules)
    expect(rules.filter(({ checks }) => checks === 0)).toEqual([])
  } finally {
    await ensemble.close()
  }
})
