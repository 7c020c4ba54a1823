import { expect, test } from "vitest"
import { endOf, endOfEpoch, hasPosition, truncateLog } from "./logs.ts"

/** A log with one record for each of these epochs. */
const logOf = (...epochs: readonly number[]) => epochs.map((epoch, index) => ({ epoch, value: `v${index + 1}` }))

test("an epoch without records ends where the one before it does", () => {
  const log = logOf(2, 2, 4)
  expect(endOf(log)).toEqual({ epoch: 4, offset: 3 })
  expect(endOfEpoch(log, 3)).toEqual({ epoch: 2, offset: 2 })
  expect(endOfEpoch(log, 1)).toEqual({ epoch: 0, offset: 0 })
})

test("a leader has the position of a follower whose last record is in its log", () => {
  const log = logOf(2, 2, 4)
  expect(hasPosition(log, { epoch: 0, offset: 0 })).toBe(true)
  expect(hasPosition(log, { epoch: 2, offset: 1 })).toBe(true)
  expect(hasPosition(log, { epoch: 2, offset: 3 })).toBe(false)
  expect(hasPosition(log, { epoch: 3, offset: 1 })).toBe(false)
})

test("a follower keeps what is not after the position that its leader names", () => {
  expect(truncateLog(logOf(2, 3, 3), { epoch: 2, offset: 2 })).toEqual(logOf(2))
  expect(truncateLog(logOf(2, 2, 2), { epoch: 2, offset: 2 })).toEqual(logOf(2, 2))
  expect(truncateLog(logOf(3), { epoch: 2, offset: 1 })).toEqual([])
})
