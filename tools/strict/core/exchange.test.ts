import { expect, test } from "vitest"
import { checkResponse, type StrictExchange } from "./exchange.ts"
import { anyError, atLeast } from "./pattern.ts"
import { convention, defineRules, guarantee } from "./rule.ts"
import { listAllowedResponses } from "./simulate.ts"
import { printable } from "./text.ts"

const { wide, exact, other } = defineRules({
  wide: guarantee("", ""),
  exact: convention("", ""),
  other: guarantee("", ""),
})
const exchange = (...expectations: StrictExchange["expect"]) => ({
  f: "f",
  request: {},
  says: "",
  expect: expectations,
})
const write = exchange([wide, { offset: atLeast(3) }], [exact, { offset: 3 }], [other, { start: 0 }])
const refusal = exchange([wide, anyError("A")], [exact, { error: "A" }, { error: "B" }])

test.each([
  [write, { offset: 3, start: 0 }, "wide exact other"],
  [write, { offset: 4, start: 1 }, "wide !exact !other"],
  [write, { offset: 2, start: 0 }, "!wide other"],
  [write, { offset: 3 }, "wide exact"],
  [write, { error: "A" }, "!wide"],
  [refusal, { error: "C" }, "wide !exact"],
  [refusal, { offset: 3 }, "!wide"],
])("one cause breaks one rule, and a field that is lacking is not counted (%#)", (asked, answer, checked) => {
  const names = checkResponse(asked, answer).map(({ expectation: [rule], isKept }) => (isKept ? "" : "!") + rule.name)
  expect(names.join(" ")).toBe(checked)
})

test("the right answers keep all rules", () => {
  expect([write, refusal].map(listAllowedResponses)).toEqual([
    [{ offset: 3, start: 0 }],
    [{ error: "A" }, { error: "B" }],
  ])
})

test("text of a server is cut, and cannot steer a terminal", () => {
  expect(printable("a\u001b[2J\nb")).toBe("a\\u{1b}[2J\\u{a}b")
  expect(printable("x".repeat(1e6))).toHaveLength(301)
})
