import { expect, test } from "vitest"
import { computeHighWatermark } from "./high-watermark.ts"

test("the high watermark is the smallest log end of the leader and the followers", () => {
  expect(computeHighWatermark(0, 5, [4, 3])).toBe(3)
})

test("a leader without followers advances on its own", () => {
  expect(computeHighWatermark(2, 5, [])).toBe(5)
})

test("it never falls, not even if a follower returns with a shorter log", () => {
  expect(computeHighWatermark(3, 5, [1])).toBe(3)
})

test("a follower whose log end is unknown keeps it where it is", () => {
  expect(computeHighWatermark(2, 5, [5, null])).toBe(2)
})
