import { test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { earlyAnswer } from "./early-answer.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test.concurrent("a leader that knows of a larger min.insync.replicas too late acknowledges a record that is lost", async ({
  expect,
}) => {
  const { isViolated, history } = await earlyAnswer.reproduce({ ...attempt, isControl: false })

  const { violation } = judgeHistory(historyOf(history.lines))
  expect(isViolated).toBe(true)
  expect(violation?.property).toBe("acknowledged-records-survive")
})

test.concurrent("a leader that knows of it in time does not acknowledge that record", async ({ expect }) => {
  expect((await earlyAnswer.reproduce({ ...attempt, isControl: true })).isViolated).toBe(false)
})
