import { expect, test } from "vitest"
import { nearest, suggestion } from "./nearest.ts"

test("a slip is recognised, something else is not", () => {
  expect(nearest("high-watermark", ["kip101", "highWatermark"])).toBe("highWatermark")
  expect(nearest("zzzzzz", ["kip101", "highWatermark"])).toBeUndefined()
  expect(suggestion("zzzzzz", ["a-word"])).toBe("; valid: a-word")
})
