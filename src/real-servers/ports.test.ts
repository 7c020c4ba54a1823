import { expect, test } from "vitest"
import { reservePorts } from "./ports.ts"

test("two runs get different ports, although neither has opened one yet", async () => {
  const runs = await Promise.all([reservePorts(60), reservePorts(5)])
  for (const { release } of runs) release()

  expect(new Set(runs.flatMap(({ ports }) => ports)).size).toBe(65)
})
