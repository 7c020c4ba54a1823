import { expect, test } from "vitest"
import { findNearest, formatSuggestion } from "./nearest.ts"

test("a slip is recognised, something else is not", () => {
  expect(findNearest("high-watermark", ["kip101", "highWatermark"])).toBe("highWatermark")
  expect(findNearest("zzzzzz", ["kip101", "highWatermark"])).toBeUndefined()
  expect(formatSuggestion("zzzzzz", ["a-word"])).toBe("; valid: a-word")
})
