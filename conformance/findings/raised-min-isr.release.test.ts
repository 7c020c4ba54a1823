import { test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { raisedMinIsr } from "./raised-min-isr.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test.concurrent("a leader that reads a higher min.insync.replicas with a smaller ISR acknowledges a record that is lost", async ({
  expect,
}) => {
  const { isViolated, history, logs } = await raisedMinIsr.reproduce({ ...attempt, isControl: false })

  const { violation } = judgeHistory(historyOf(history.lines))
  expect(isViolated).toBe(true)
  expect(violation?.property).toBe("acknowledged-records-survive")
  expect(violation?.matters.map(({ request }) => request)).toContain("sends r1 to orders-0 with acks=all")
  // The leader logs this for each AlterPartition response, which is the path of early-answer.
  expect(logs.filter((line) => /^broker 1: .*ISR updated/.test(line))).toEqual([])
})

test.concurrent("a leader that reads them one by one does not acknowledge that record", async ({ expect }) => {
  expect((await raisedMinIsr.reproduce({ ...attempt, isControl: true })).isViolated).toBe(false)
})
