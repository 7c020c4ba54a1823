import { expect, test } from "vitest"
import { isThorough } from "../../../test/thorough.ts"
import { newSharedMemory, type SharedMemory } from "./shared-memory.ts"

const bytesOf = ({ rooms, numbers, facts, meeting, failure }: SharedMemory): number =>
  [...rooms, numbers, ...facts, meeting, failure].reduce((sum, { byteLength }) => sum + byteLength, 0)

test("64 threads begin with little memory", () => {
  expect(bytesOf(newSharedMemory({ threads: 64, properties: 10, actions: 80 }))).toBeLessThan(100 * 2 ** 20)
})

test.runIf(isThorough)("memory that cannot be allocated is reported, with what to do", () => {
  expect(() => newSharedMemory({ threads: 2, properties: 1, actions: 2 ** 42 })).toThrow(
    expect.objectContaining({ code: "MEMORY", message: "there is too little memory for 2 threads. Use fewer threads" }),
  )
})
