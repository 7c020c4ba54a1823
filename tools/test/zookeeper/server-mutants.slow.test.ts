import { expect, onTestFinished, test } from "vitest"
import { type FakeServerBug, ruleViolatedBy } from "../../../test/helpers/fake-zookeeper/flaws.ts"
import { startFakeZooKeeper } from "../../../test/helpers/fake-zookeeper/index.ts"
import { parseUrl } from "../../wire/url.ts"
import { models } from "../catalog.ts"
import { TestCampaign } from "../run/campaign.ts"
import { testServer } from "../test-server.ts"
import { connectToZooKeeper } from "./ensemble.ts"

const model = models.zookeeper
const rules = model.features.flatMap((feature) => Object.keys(feature.rules))

test("each rule has a wrong server", () => {
  expect(Object.values(ruleViolatedBy).toSorted()).toEqual(rules.toSorted())
})

test("the server without a flaw passes, and keeps no node of the test", async () => {
  const fake = await startFakeZooKeeper()
  onTestFinished(fake.close)
  const features = model.features.map(({ name }) => name)
  const report = await testServer(fake.url, { features, runs: 400, timeout: 600 })
  expect(report).toMatchObject({ verdict: "passed", violations: [], tolerated: [], leftovers: [] })
  expect(fake.paths()).toEqual([])
  const checked = report.features.flatMap((feature) => feature.rules).filter(({ checks }) => checks > 0)
  expect(checked.map(({ name }) => name)).toEqual(expect.arrayContaining(rules))
})

/** The rules that some features find violated. A default test has about 33 runs for each feature alone, and 66 that mix them. */
async function findViolations(features: typeof model.features, flaw?: FakeServerBug): Promise<readonly string[]> {
  const fake = await startFakeZooKeeper(flaw)
  onTestFinished(fake.close)
  const connectOptions = {
    prefix: "quorate-test-",
    timeout: 4000,
    access: {},
    allowAdvertised: false,
    allowShared: false,
  }
  const server = await connectToZooKeeper(parseUrl(fake.url).addresses, connectOptions, "")
  const shouldStop = (): boolean =>
    flaw !== undefined && search.findings.has(ruleViolatedBy[flaw as keyof typeof ruleViolatedBy])
  const plan = { features, seed: 1, runs: 33, budget: Number.POSITIVE_INFINITY, lagTimeout: 0, parallel: 1, shouldStop }
  const search: TestCampaign = new TestCampaign({ model, server }, plan)
  await search.explore()
  await server.close()
  return [...search.findings.keys()]
}

test.each(Object.entries(ruleViolatedBy))("a server that %s breaks %s", async (flaw, rule) => {
  const features = model.features.filter((feature) => rule in feature.rules)
  expect(await findViolations(features, flaw as FakeServerBug)).toContain(rule)
})

test.each(model.features)("the server without a flaw passes the same runs of $name", async (feature) => {
  expect(await findViolations([feature])).toEqual([])
})
