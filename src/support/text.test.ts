import { expect, test } from "vitest"
import { formatData, truncateAlike } from "./text.ts"

test("texts that are too long are cut so that their first difference stays in sight", () => {
  const log = (last: string): string => `[${"{epoch: 0, value: 1}, ".repeat(8)}${last}]`
  const [before, after] = truncateAlike([log("{epoch: 1, value: 7}"), log("{epoch: 2, value: 7}")], 40)
  expect([before, after]).toEqual(["…, {epoch: 1, value: 7}]", "…, {epoch: 2, value: 7}]"])
  expect(truncateAlike(["short", "text"], 40)).toEqual(["short", "text"])
})

test("texts that differ at their beginning are cut at their end", () => {
  expect(truncateAlike([`a${"x".repeat(50)}`, `b${"x".repeat(50)}`], 10)).toEqual(["axxxxxxxx…", "bxxxxxxxx…"])
})

test("a value reads as one would write it down", () => {
  expect(formatData({ a: [1, null], b: { c: "x" }, d: undefined })).toBe("{a: [1, none], b: {c: x}, d: absent}")
})
