import { expect, test } from "vitest"
import { newReturnableWords } from "../../engine/exhaustive/parts/shared-words.ts"
import { collectGarbage } from "./heap.ts"
import { newMemoryWatch } from "./memory-watch.ts"

const megabyte = 2 ** 20

test("memory counts as full while a search keeps its rows, but not after it has dropped them", () => {
  let time = 0
  const memory = newMemoryWatch(() => {
    time += 1
    return time
  })
  // The garbage of earlier tests would make room too.
  collectGarbage()
  const rows = Array.from({ length: 300 }, () => newReturnableWords(megabyte / 4).fill(1))
  const most = memory().used
  const needed = (rows.length / 2) * megabyte
  const hasRoom = (): boolean => {
    const { used, limit } = memory(most, needed)
    expect(limit).toBe(most)
    return used + needed < limit
  }
  expect(hasRoom()).toBe(false)
  rows.length = 0
  expect(hasRoom()).toBe(true)
})
