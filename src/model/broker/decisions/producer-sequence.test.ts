import { describe, expect, test } from "vitest"
import type { ReplicaLogEntry } from "../state.ts"
import { checkSequence } from "./producer-sequence.ts"

/**
 * A log with the records of one producer, given by producer epoch and sequence number. Null is a record of another
 * producer.
 */
const logOf = (...numbers: readonly (readonly [epoch: number, sequence: number] | null)[]): ReplicaLogEntry[] =>
  numbers.map((number, value) =>
    number === null
      ? { epoch: 0, value }
      : { epoch: 0, value, producer: { id: "client1", epoch: number[0], sequence: number[1] } },
  )

const check = (log: readonly ReplicaLogEntry[], epoch: number, sequence: number) =>
  checkSequence(
    { log },
    { id: "client1", epoch, sequence },
    { producerState: "kept", sequenceGap: "refused", firstBatch: "anyNumber" },
  )

describe("a numbered record", () => {
  const log = logOf([0, 0], null, [0, 1])

  test("is appended if it comes next", () => {
    expect(check(log, 0, 2)).toEqual({ append: true })
  })

  test("is appended under any number if the log has nothing of its producer", () => {
    expect(check(logOf(null), 0, 7)).toEqual({ append: true })
  })

  test("is recognized as a duplicate, with its offset in the log", () => {
    expect(check(log, 0, 0)).toEqual({ duplicateOf: 0 })
    expect(check(log, 0, 1)).toEqual({ duplicateOf: 2 })
  })

  test("is refused if the one before it is missing", () => {
    expect(check(log, 0, 3)).toEqual({ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" })
  })

  test("starts at 0 in a new epoch of its producer", () => {
    expect(check(log, 1, 0)).toEqual({ append: true })
    expect(check(log, 1, 2)).toEqual({ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" })
  })

  test("of an earlier epoch of its producer is refused, even if the log has it", () => {
    expect(check(logOf([0, 0], [1, 0]), 0, 0)).toEqual({ error: "INVALID_PRODUCER_EPOCH" })
  })

  test("is recognized as a duplicate only among the last five", () => {
    const long = logOf([0, 0], [0, 1], [0, 2], [0, 3], [0, 4], [0, 5])
    expect(check(long, 0, 1)).toEqual({ duplicateOf: 1 })
    expect(check(long, 0, 0)).toEqual({ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" })
  })

  test("is checked against the last deleted records too", () => {
    const deletedBatches = [0, 1].map((sequence) => ({ id: "client1", epoch: 0, sequence, offset: sequence }))
    const checked = (sequence: number) =>
      checkSequence(
        { log: [null, null], deletedBatches },
        { id: "client1", epoch: 0, sequence },
        { producerState: "kept", sequenceGap: "refused", firstBatch: "anyNumber" },
      )
    expect(checked(1)).toEqual({ duplicateOf: 1 })
    expect(checked(2)).toEqual({ append: true })
    expect(checked(3)).toEqual({ error: "OUT_OF_ORDER_SEQUENCE_NUMBER" })
  })

  test("of an unknown producer had to start at 0 before KAFKA-7190", () => {
    const refused = (sequence: number) =>
      checkSequence(
        { log: [null] },
        { id: "client1", epoch: 0, sequence },
        { producerState: "refused", sequenceGap: "refused", firstBatch: "anyNumber" },
      )
    expect(refused(1)).toEqual({ error: "UNKNOWN_PRODUCER_ID" })
    expect(refused(0)).toEqual({ append: true })
  })

  test("that was truncated is appended again", () => {
    expect(check(log.slice(0, 2), 0, 1)).toEqual({ append: true })
  })
})
