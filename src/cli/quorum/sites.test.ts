import { expect, test } from "vitest"
import { computeSiteQuorum, parseWeights } from "./sites.ts"

const flat = { areGroups: false, weights: parseWeights(undefined) }

test.each([
  ["2+2", 3, 1, []],
  ["2+2+1", 3, 2, [1, 2, 3]],
  ["3+2", 3, 2, [2]],
  ["1+1+1", 2, 1, [1, 2, 3]],
])("%s: %i decide, %i may fail, and places %j", (text, quorum, failuresTolerated, placesThatMayFail) => {
  expect(computeSiteQuorum(text, flat)).toMatchObject({ quorum, failuresTolerated, placesThatMayFail })
})

test("groups of ZooKeeper need a majority of the places", () => {
  expect(computeSiteQuorum("3+3+3", { ...flat, areGroups: true })).toMatchObject({
    quorum: 4,
    placesThatMayFail: [1, 2, 3],
  })
  expect(computeSiteQuorum("3+3", { ...flat, areGroups: true })).toMatchObject({ quorum: 4, placesThatMayFail: [] })
})

test("a weight can let one server decide between two halls, or take its vote", () => {
  expect(computeSiteQuorum("2+2", { ...flat, weights: parseWeights("1=2") }).placesThatMayFail).toEqual([2])
  expect(computeSiteQuorum("2+1", { ...flat, weights: parseWeights("1=0,2=0") })).toMatchObject({
    quorum: 1,
    placesThatMayFail: [1],
  })
})

test("what cannot be is refused with its reason", () => {
  expect(() => computeSiteQuorum("9+9", flat)).toThrow("at most 15 servers")
  expect(() => computeSiteQuorum("2+2", { ...flat, weights: parseWeights("9=1") })).toThrow(
    "servers from 1 to 4, found 9",
  )
  expect(() => parseWeights("two")).toThrow("server=weight, such as 7=2, found two")
})
