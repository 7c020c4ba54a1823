import { expect, test } from "vitest"
import { served } from "../../test/helpers/serve/served.ts"
import { testServer } from "../test/library.ts"

test.each([{ brokers: 3 }, { brokers: 1 }, { kafka: "3.9" }])(
  "the strict oracle finds nothing with %j",
  async (options) => {
    const { cluster } = await served({ ...options, topics: {} })
    expect(await testServer(cluster.url, { runs: 100, timeout: 120 })).toMatchObject({
      verdict: "passed",
      violations: [],
      tolerated: [],
    })
  },
)

test.each([
  ["kafka.sequenceGap", "accepted", "idempotence"],
  ["transactions.pendingOffsets", "ignored", "transactions"],
  ["group.commitCheck", "none", "classic-groups"],
  ["group.heldPartitions", "assigned", "consumer-groups"],
])("it finds the wrong rule %s=%s, and the same runs pass without it", async (rule, value, feature) => {
  async function verdictWith(set: Record<string, string>) {
    const { cluster } = await served({ topics: {}, set })
    return (await testServer(cluster.url, { features: [feature], runs: 40, timeout: 120 })).verdict
  }
  expect([await verdictWith({ [rule]: value }), await verdictWith({})]).toEqual(["violated", "passed"])
})
