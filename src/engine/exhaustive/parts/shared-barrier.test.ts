import { expect, test } from "vitest"
import { OtherThreadFailed, QuorateError } from "../../../support/errors.ts"
import { newBarrier, newBarrierMemory, readFailure, recordFailure, StoppedAtStart } from "./shared-barrier.ts"

test("a thread that waits for a failed one learns the first error", () => {
  const place = newBarrierMemory(2)
  recordFailure(place, new QuorateError("BAD_MODEL", "the first"))
  for (let later = 0; later < 9; later += 1) recordFailure(place, new Error("a later one"))
  expect(() => newBarrier(place, 2).waitForAll()).toThrow(OtherThreadFailed)
  expect(readFailure(place)).toMatchObject({ name: "QuorateError", code: "BAD_MODEL", message: "the first" })
})

test.each([
  [new Error(""), "Error", "a thread of the search ended before it was done"],
  [new Error("x".repeat(100_000)), "Error", "x".repeat(8_000)],
  ["a text", "Error", "a text"],
  [new RangeError("Array buffer allocation failed"), "QuorateError", "Array buffer allocation failed"],
  [Object.assign(new Error("no heap"), { code: "ERR_WORKER_OUT_OF_MEMORY" }), "QuorateError", "no heap"],
])("an error is passed on (case %#)", (error, name, message) => {
  const place = newBarrierMemory(3)
  recordFailure(place, error)
  expect(readFailure(place)).toMatchObject({ name, message, ...(name === "QuorateError" && { code: "MEMORY" }) })
})

test("the first thread can stop while the others have not started", () => {
  const place = newBarrierMemory(2)
  const first = newBarrier(place, 2, () => true)
  const second = newBarrier(place, 2)
  expect(second.isStopping()).toBe(false)
  expect(() => first.waitForAll()).toThrow(StoppedAtStart)
  expect(second.isStopping()).toBe(true)
})
