import { expect, test } from "vitest"
import { newSharedMemory } from "./shared-memory.ts"

test("memory that cannot be allocated is reported, with what to do", () => {
  expect(() => newSharedMemory({ threads: 2, properties: 1, actions: 2 ** 42 })).toThrow(
    expect.objectContaining({ code: "MEMORY", message: "there is too little memory for 2 threads. Use fewer threads" }),
  )
})
