import { expect, test } from "vitest"
import { acknowledgeUpTo, lastAckIndex, withAck, zxidToIndex } from "./txns.ts"

const txn = (zxid: number, ...ackSid: number[]) => ({ zxid, value: 0, ackSid, epoch: 1 })

test("a zxid that occurs twice has position -1, and a missing one is past the end", () => {
  const history = [txn(1), txn(2), txn(2)]
  expect([0, 1, 2, 3].map((zxid) => zxidToIndex(history, zxid))).toEqual([0, 1, -1, 4])
  expect([0, 1].map((zxid) => zxidToIndex([], zxid))).toEqual([0, 1])
})

test("acknowledgements count up to the first later transaction", () => {
  const history = [txn(1, 1), txn(3, 1), txn(2, 1)]
  expect(acknowledgeUpTo(history, 2, 2).map(({ ackSid }) => ackSid)).toEqual([[1, 2], [1], [1]])
  expect(lastAckIndex(acknowledgeUpTo(history, 2, 2), 2)).toBe(1)
  expect(lastAckIndex(history, 2)).toBe(-1)
})

test("the servers that have a transaction are kept as a set", () => {
  expect(withAck(txn(1, 2, 3), 1).ackSid).toEqual([1, 2, 3])
  expect(withAck(txn(1, 2), 2)).toEqual(txn(1, 2))
})
