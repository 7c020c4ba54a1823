import { expect, test } from "vitest"
import { deepFreeze, sameData } from "./data.ts"

test("freezing goes through objects that were frozen before", () => {
  const data = Object.freeze({ list: [Object.freeze({ inner: { log: [1] } })] })
  deepFreeze(data)
  expect([data.list, data.list[0]?.inner, data.list[0]?.inner.log].every(Object.isFrozen)).toBe(true)
})

test("freezing ends where parts are shared or contain themselves", () => {
  let shared: object = { value: 1 }
  for (let depth = 0; depth < 60; depth += 1) shared = { left: shared, right: shared }
  const round: { self?: object; list: object[] } = { list: [shared] }
  round.self = round
  round.list.push(round)
  deepFreeze(round)
  expect([round, round.list, shared].every(Object.isFrozen)).toBe(true)
})

test("freezing leaves alone what is no plain data", () => {
  const bytes = new Uint8Array(2)
  const names = new Map([["a", 1]])
  expect(deepFreeze({ bytes, names })).toEqual({ bytes, names })
  expect([bytes, names].some(Object.isFrozen)).toBe(false)
})

test("0 and -0 are the same data, as in JSON", () => {
  expect(sameData({ n: 0 }, { n: -0 })).toBe(true)
})

test("a record differs from a list with the same entries", () => {
  expect([sameData({}, []), sameData({ 0: "a" }, ["a"]), sameData([], {})]).toEqual([false, false, false])
})
