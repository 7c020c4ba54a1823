import { expect, test } from "vitest"
import type { Replica } from "../../../src/model/broker/replica/state.ts"
import { readActiveProducers } from "./active-producers.ts"

const after = (...contents: object[]) =>
  readActiveProducers({ log: contents.map((content) => ({ content })) } as unknown as Replica).get("7")
const record = (sequence: number) => ({ kind: "record", transaction: 0, producerId: 7, producerEpoch: 0, sequence })
const marker = (producerEpoch: number) => ({ kind: "marker", producerId: 7, producerEpoch, coordinatorEpoch: 3 })

test("a transaction is open from its first record to its marker", () => {
  expect(after(marker(0), record(0), record(1))).toMatchObject({ currentTxnStartOffset: 1, coordinatorEpoch: 3 })
  expect(after(record(0), marker(0))).toMatchObject({ currentTxnStartOffset: -1, lastSequence: 0 })
})

test("the last sequence number ends with its epoch, and wraps around", () => {
  expect([after(record(4), marker(1))?.lastSequence, after(record(2 ** 31))?.lastSequence]).toEqual([-1, 0])
})
