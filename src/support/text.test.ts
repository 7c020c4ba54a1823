import { expect, test } from "vitest"
import { formatData, truncateAlike, wrapText } from "./text.ts"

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

test.each([
  ["", '""'],
  [" ", '" "'],
  ["a ", '"a "'],
  ["a  b", String.raw`"a \u0020b"`],
  ["a\nb", String.raw`"a\nb"`],
  ["\u200b", String.raw`"\u200b"`],
  [
    ["1", 1, "-0.5", "true", "none", "absent", "[]", '""'],
    String.raw`["1", 1, "-0.5", "true", "none", "absent", "[]", "\"\""]`,
  ],
  [["a, b"], '["a, b"]'],
  [{ "": "", 1: "b: c" }, '{1: "b: c", "": ""}'],
  ["the leader, which is down", "the leader, which is down"],
  [["orders-0", "1@0", "1,2", "3.9.1", "two words"], "[orders-0, 1@0, 1,2, 3.9.1, two words]"],
])("a string has quotes only if it could be misread: %j", (value, text) => {
  expect(formatData(value)).toBe(text)
})

test("wrapText keeps a build id on one line with the word before it", () => {
  expect(wrapText("the seed is 1, build 0123456789ab", 20)).toEqual(["the seed is 1,", "build 0123456789ab"])
  expect(wrapText("the seed is 1, build the cluster", 20)).toEqual(["the seed is 1, build", "the cluster"])
})
