import { expect, test } from "vitest"
import { completeReassignment } from "./complete-reassignment.ts"

/** Broker 4 replaces broker 1. Broker 2 is down. */
const replacing = { replicas: [2, 3, 4, 1], adding: [4], removing: [1], isr: [1, 3, 4] }
/** Broker 1 leaves, and nobody comes. Broker 3 is down. */
const fewer = { replicas: [2, 3, 1], adding: [], removing: [1], isr: [1, 2] }

test("with as many replicas as before, only the added ones are needed", () => {
  expect(completeReassignment(replacing)).toEqual({ replicas: [2, 3, 4], adding: [], removing: [], isr: [3, 4] })
  expect(completeReassignment({ ...replacing, isr: [1, 2, 3] })).toMatchObject({ adding: [4] })
})

test("with fewer replicas, all that stay are needed", () => {
  expect(completeReassignment(fewer)).toBe(fewer)
  expect(completeReassignment({ ...fewer, isr: [1, 2, 3] })).toMatchObject({ replicas: [2, 3], isr: [2, 3] })
})

test("allInSync waits for a replica that was there before (KAFKA-19975)", () => {
  expect(completeReassignment(replacing, "allInSync")).toBe(replacing)
  expect(completeReassignment({ ...replacing, isr: [2, 3, 4] }, "allInSync")).toMatchObject({ adding: [] })
})

test("addedInSync leaves a smaller ISR (KAFKA-15665)", () => {
  expect(completeReassignment(fewer, "addedInSync")).toMatchObject({ replicas: [2, 3], isr: [2] })
})
