import { test } from "vitest"
import { defeatedCandidate } from "./defeated-candidate.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test("a removed controller that lost the last election cannot start until its vote is deleted", async ({ expect }) => {
  const { isViolated, result, logs } = await defeatedCandidate.reproduce({ ...attempt, isControl: false })

  expect(result).toEqual([expect.stringMatching(/cannot start until its vote is deleted/)])
  expect(logs).toContainEqual(expect.stringContaining("must be in the set of voters"))
  expect(isViolated).toBe(true)
})

test("a removed controller that did not stand in the last election rejoins", async ({ expect }) => {
  const { isViolated, result } = await defeatedCandidate.reproduce({ ...attempt, isControl: true })

  expect(result).toEqual([expect.stringMatching(/rejoins as an observer/)])
  expect(isViolated).toBe(false)
})
