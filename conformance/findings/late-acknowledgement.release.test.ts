import { test } from "vitest"
import { lateAcknowledgement } from "./late-acknowledgement.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test("the leader exits if a slow controller resumes after its removal", async ({ expect }) => {
  const { isViolated, result, logs } = await lateAcknowledgement.reproduce({ ...attempt, isControl: false })

  expect(result).toEqual([expect.stringMatching(/the leader, controller \d, has exited/)])
  expect(logs).toContainEqual(expect.stringContaining("Unexpected acknowledgement from non-voter"))
  expect(isViolated).toBe(true)
})

test("the leader runs on if a slow controller resumes before its removal", async ({ expect }) => {
  const { isViolated, result } = await lateAcknowledgement.reproduce({ ...attempt, isControl: true })

  expect(result).toEqual([expect.stringMatching(/the leader runs on/)])
  expect(isViolated).toBe(false)
})
