import { expect, test } from "vitest"
import { advancedHighWatermark } from "./high-watermark.ts"

test("the high watermark is the smallest log end of the leader and the followers", () => {
  expect(advancedHighWatermark(0, 5, [4, 3])).toBe(3)
})

test("a leader without followers advances on its own", () => {
  expect(advancedHighWatermark(2, 5, [])).toBe(5)
})

test("it never falls, not even if a follower returns with a shorter log", () => {
  expect(advancedHighWatermark(3, 5, [1])).toBe(3)
})

test("a follower whose log end is unknown keeps it where it is", () => {
  expect(advancedHighWatermark(2, 5, [5, null])).toBe(2)
})
