import { expect, test } from "vitest"
import { newSharedMemory, type SharedMemory } from "./shared-memory.ts"

const bytesOf = ({ rooms, numbers, facts, meeting, failure }: SharedMemory): number =>
  [...rooms, numbers, ...facts, meeting, failure].reduce((sum, { byteLength }) => sum + byteLength, 0)

test("64 threads begin with little memory", () => {
  expect(bytesOf(newSharedMemory({ threads: 64, properties: 10, actions: 80 }))).toBeLessThan(100 * 2 ** 20)
})
