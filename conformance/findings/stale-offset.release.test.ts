import { test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { staleOffset } from "./stale-offset.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test.concurrent("an application that rewinds at a deposed coordinator commits two outputs for one input", async ({
  expect,
}) => {
  const { isViolated, logs, history } = await staleOffset.reproduce({ ...attempt, isControl: false })

  expect([isViolated, logs]).toEqual([true, ["read_committed returns p1 p3 p4"]])
  expect(judgeHistory(historyOf(history.lines)).violation?.property).toBe("processed-once")
})

test.concurrent("it commits one for each if that coordinator has resigned", async ({ expect }) => {
  const { isViolated, logs } = await staleOffset.reproduce({ ...attempt, isControl: true })

  expect([isViolated, logs]).toEqual([false, ["read_committed returns p1 p3"]])
})
