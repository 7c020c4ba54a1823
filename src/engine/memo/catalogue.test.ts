import { expect, test } from "vitest"
import { newCatalogue } from "./catalogue.ts"
import { newHasher } from "./hash.ts"

function twoWithOneHash() {
  const hashOf = newHasher()
  const seen = new Map<number, readonly number[]>()
  for (let n = 0; n < 2 ** 20; n += 1) {
    const value = [n >> 10, n & 1_023]
    const other = seen.get(hashOf(value).low)
    if (other !== undefined) return [other, value]
    seen.set(hashOf(value).low, value)
  }
  throw new Error("no two values have the same hash")
}

test("equal values get one number, and values that only share a hash get two", () => {
  const { numberOf } = newCatalogue({ name: "box", initial: { box: null }, components: { box: "one" } })
  const values = [null, ...twoWithOneHash(), { a: 1, b: 2 }, 1, "1"]
  for (const all of [values, structuredClone(values)])
    expect(all.map((value) => numberOf(0, value))).toEqual([0, 1, 2, 3, 4, 5])
  expect(numberOf(0, { b: 2, a: 1 })).toBe(3)
})
