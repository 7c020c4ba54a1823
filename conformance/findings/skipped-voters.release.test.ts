import { test } from "vitest"
import { skippedVoters } from "./skipped-voters.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test("an acknowledged write is lost if voters are added at offsets that a former leader has truncated", async ({
  expect,
}) => {
  const { isViolated, result, logs } = await skippedVoters.reproduce({ ...attempt, isControl: false })

  expect(result).toEqual([expect.stringMatching(/write [AB] was acknowledged, and no controller has it/)])
  expect(logs).toContainEqual(expect.stringContaining("The leader requested truncation"))
  expect(isViolated).toBe(true)
})

test("two of five controllers elect nobody if the voters are added at later offsets", async ({ expect }) => {
  const { isViolated, result } = await skippedVoters.reproduce({ ...attempt, isControl: true })

  expect(result).toEqual([expect.stringMatching(/have each acknowledged write: A\.$/)])
  expect(isViolated).toBe(false)
})
