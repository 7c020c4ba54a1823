import { setImmediate as nextTurn } from "node:timers/promises"
import { expect, test } from "vitest"
import type { NodeStep } from "../protocol/steps.ts"
import type { MessageText } from "./exact-json.ts"
import { MessageMemory, type RunMessages } from "./message-memory.ts"

const limits = { message: 100, request: 250, run: 2000, concurrent: 1000, total: 5000 }

/** Each step sends one message. */
function tick(run: RunMessages, count: number, length = 100, onRequest = (_steps: readonly NodeStep[]) => {}) {
  const steps = Array.from({ length: count }, (_, node): NodeStep => ({ op: "tick", node }))
  return run.take(steps, async (part, keep) => {
    onRequest(part)
    await nextTurn()
    return part.map(({ node }) => keep(String(node).padEnd(length), "append"))
  }) as Promise<readonly MessageText[]>
}

test("a batch is split once messages are large, and its outputs keep their order", async () => {
  const run = new MessageMemory(limits).beginRun()
  const sizes: number[] = []
  await tick(run, 3, 100, ({ length }) => sizes.push(length))
  const outputs = await tick(run, 5, 100, ({ length }) => sizes.push(length))
  expect(sizes).toEqual([3, 2, 2, 1])
  expect(outputs.map(({ text }) => Number(text))).toEqual([0, 1, 2, 3, 4])
  run.release()
  expect(outputs.map(({ text }) => text).join("")).toBe("")
})

test("each limit has its own error", async () => {
  const memory = new MessageMemory(limits)
  await expect(tick(memory.beginRun(), 1, 101)).rejects.toThrow('"append" has 101 characters, and the limit is 100')
  await expect(tick(memory.beginRun(), 21)).rejects.toThrow("one run have more than 2,000")
  await tick(memory.beginRun(), 20)
  await expect(tick(memory.beginRun(), 11)).rejects.toThrow("all clusters have more than 5,000")
})

test("runs whose messages do not fit together take turns", async () => {
  const memory = new MessageMemory(limits)
  const finished: number[] = []
  await Promise.all(
    Array.from({ length: 20 }, async (_, number) => {
      const run = memory.beginRun()
      for (let count = 0; count < 20; count += 1) await tick(run, 1)
      run.release()
      finished.push(number)
    }),
  )
  expect(finished).toEqual([...Array(20).keys()])
})
