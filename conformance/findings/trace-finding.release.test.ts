import { describe, test } from "vitest"
import { historyOf, judgeHistory } from "../../src/index.ts"
import { missedEpochTrace } from "./missed-epoch.ts"
import { removedReplicaTrace } from "./removed-replica.ts"
import { reproduceTraceFinding } from "./trace-finding.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

// A run mostly waits for sessions to end, so its control runs beside it.
describe.each([missedEpochTrace, removedReplicaTrace])("$name", (finding) => {
  test.concurrent("real Kafka follows the trace, and loses the acknowledged record", async ({ expect }) => {
    const { isViolated, history, staged } = await reproduceTraceFinding(finding, { ...attempt, isControl: false })

    const { violation } = judgeHistory(historyOf(history.lines))
    expect(staged).toEqual({ answer: "reproduced", shown: expect.stringContaining("acknowledged record 1") })
    expect(isViolated).toBe(true)
    expect(violation?.property).toBe("acknowledged-records-survive")
    expect(violation?.matters.map(({ request }) => request)).toContain("sends 1 to orders-0 with acks=all")
  })

  test.concurrent("the control run plays all steps, and loses nothing", async ({ expect }) => {
    const { isViolated, staged } = await reproduceTraceFinding(finding, { ...attempt, isControl: true })

    expect(staged.answer).not.toBe("differs")
    expect(isViolated).toBe(false)
  })
})
