import { test } from "vitest"
import { staleDirectoryIndex } from "./stale-directory-index.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test.concurrent("a topic that was deleted with an empty ISR blocks the failover after a disk failure", async ({
  expect,
}) => {
  const { isViolated, result, logs } = await staleDirectoryIndex.reproduce({ ...attempt, isControl: false })

  expect(isViolated).toBe(true)
  expect(result[0]).toMatch(/resigned [1-9]\d* times/)
  expect(logs[0]).toContain("existed in isrMembers, but not in the topics map")
})

test.concurrent("a topic that was deleted with an ISR does not", async ({ expect }) => {
  expect(await staleDirectoryIndex.reproduce({ ...attempt, isControl: true })).toMatchObject({
    isViolated: false,
    result: [expect.stringContaining("resigned 0 times")],
  })
})
