import { test } from "vitest"
import { removedController } from "./removed-controller.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test.concurrent("of two controllers nobody leads any more after the leader appended its own removal and crashed", async ({
  expect,
}) => {
  const { isViolated, result } = await removedController.reproduce({ ...attempt, isControl: false })

  expect(result).toEqual([expect.stringContaining("nobody is elected")])
  expect(isViolated).toBe(true)
})

test.concurrent("of two controllers one leads again after a crash of the leader", async ({ expect }) => {
  const { isViolated, result } = await removedController.reproduce({ ...attempt, isControl: true })

  expect(result).toEqual([expect.stringContaining("is elected")])
  expect(isViolated).toBe(false)
})
