import { totalmem } from "node:os"
import { afterEach, expect, test, vi } from "vitest"
import { heapMegabytes, helperHeapMegabytes, machineMemory } from "./machine-memory.ts"

afterEach(() => {
  vi.restoreAllMocks()
})

const limitTo = (limit: number | undefined) => vi.spyOn(process, "constrainedMemory").mockReturnValue(limit as number)

test("the limit of a container counts", () => {
  limitTo(512 * 2 ** 20)
  expect(machineMemory()).toBe(512 * 2 ** 20)
  expect(heapMegabytes()).toBe(384)
  expect([1, 2, 4, 64].map(helperHeapMegabytes)).toEqual([384, 192, 96, 64])
})

test.each([0, undefined, 2 ** 64, 2 ** 63 - 4096])("without a limit, the machine's memory counts (%s)", (limit) => {
  limitTo(limit)
  expect(machineMemory()).toBe(totalmem())
})
