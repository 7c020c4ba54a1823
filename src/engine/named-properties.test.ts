import { expect, test } from "vitest"
import { propertiesNamed, withParentProperties } from "./named-properties.ts"
import { type AfterHealing, afterHealing, always } from "./property.ts"

const partOf = { name: "small", says: "The number is small" }
const below = (limit: number) =>
  afterHealing<number>({ name: `below-${limit}`, says: "", partOf, broken: (n) => (n < limit ? null : { limit }) })
const all = withParentProperties([below(9), always<number>({ name: "other", says: "", broken: () => null }), below(5)])

test.each([
  [["small"], ["below-9", "below-5"]],
  [
    ["below-5", "other"],
    ["other", "below-5"],
  ],
  [
    ["small", "below-5"],
    ["below-9", "below-5"],
  ],
])("%j selects %j", (names, selected) => {
  expect(propertiesNamed(all, names).map(({ name }) => name)).toEqual(selected)
})

test("a whole is violated where its first violated part is", () => {
  const whole = all.find(({ name }) => name === "small") as AfterHealing<number>
  expect([1, 6, 10].map(whole.broken)).toEqual([null, { limit: 5 }, { limit: 9 }])
})
