import { expect, test } from "vitest"
import { checkResponses } from "../../src/oracle/history/judge-history.ts"
import { historyOf } from "../../src/oracle/history/read/history.ts"
import { clusterHistories, kraftHistories } from "../../test/helpers/generated/cluster-histories.ts"

test.each([
  ["with ZooKeeper", clusterHistories],
  ["with KRaft", kraftHistories],
])("clients of a modelled cluster %s never see what a cluster must not show", (_, histories) => {
  let answers = 0
  for (const events of histories({}, 12)) {
    const report = checkResponses(historyOf(events))
    expect(report, events.map((event) => JSON.stringify(event)).join("\n")).toMatchObject({ verdict: "passed" })
    answers += report.operations
  }
  expect(answers).toBeGreaterThan(60)
})
