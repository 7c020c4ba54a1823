import { expect, test } from "vitest"
import { placesOf, weightsIn } from "./places.ts"

const flat = { areGroups: false, weights: weightsIn(undefined) }

test.each([
  ["2+2", 3, 1, []],
  ["2+2+1", 3, 2, [1, 2, 3]],
  ["3+2", 3, 2, [2]],
  ["1+1+1", 2, 1, [1, 2, 3]],
])("%s: %i decide, %i may fail, and places %j", (text, quorum, failuresTolerated, placesThatMayFail) => {
  expect(placesOf(text, flat)).toMatchObject({ quorum, failuresTolerated, placesThatMayFail })
})

test("groups of ZooKeeper need a majority of the places", () => {
  expect(placesOf("3+3+3", { ...flat, areGroups: true })).toMatchObject({ quorum: 4, placesThatMayFail: [1, 2, 3] })
  expect(placesOf("3+3", { ...flat, areGroups: true })).toMatchObject({ quorum: 4, placesThatMayFail: [] })
})

test("a weight can let one server decide between two halls, or take its vote", () => {
  expect(placesOf("2+2", { ...flat, weights: weightsIn("1=2") }).placesThatMayFail).toEqual([2])
  expect(placesOf("2+1", { ...flat, weights: weightsIn("1=0,2=0") })).toMatchObject({
    quorum: 1,
    placesThatMayFail: [1],
  })
})

test("what cannot be is refused with its reason", () => {
  expect(() => placesOf("9+9", flat)).toThrow("at most 15 servers")
  expect(() => placesOf("2+2", { ...flat, weights: weightsIn("9=1") })).toThrow("servers from 1 to 4, found 9")
  expect(() => weightsIn("two")).toThrow("server=weight, such as 7=2, found two")
})
