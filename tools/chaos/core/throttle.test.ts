import { setImmediate as nextTurn } from "node:timers/promises"
import { expect, test } from "vitest"
import { RunThrottle } from "./throttle.ts"

test.each([
  [0, 2],
  [5, 5],
])("if the machine has room for %i runs, %i go at once", async (room, expected) => {
  const throttle = new RunThrottle(() => nextTurn().then(() => running < room))
  let running = 0
  let most = 0
  async function work(): Promise<void> {
    running += 1
    most = Math.max(most, running)
    for (let turn = 0; turn < 20; turn += 1) await nextTurn()
    running -= 1
  }
  await Promise.all(Array.from({ length: 12 }, () => throttle.run(work)))
  expect(most).toBe(expected)
})
