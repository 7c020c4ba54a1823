import { expect, test } from "vitest"
import { countSessions, findMachineError, findSlowFollowers, isRefused, isSessionOver } from "./log-patterns.ts"

test("sessions are counted for each broker, in both modes", () => {
  const log = `The request from broker 1 to unfence has been granted because it has caught up
Fencing broker 1 at epoch 7 because its session has timed out.
The request from broker 1 to unfence has been granted because it has caught up
Registered broker 2 at path /brokers/ids/2 with addresses: PLAINTEXT://127.0.0.1:20002`

  expect([1, 2, 3].map((broker) => countSessions(log, broker))).toEqual([2, 1, 0])
  expect([1, 2].map((broker) => isSessionOver(log, broker))).toEqual([true, false])
})

test("only repeated failures of the controller lock a broker out", () => {
  const refusal = (error: string): string =>
    `Unable to register broker 2 because the controller returned error ${error}\n`
  const heartbeat = "Broker 2 sent a heartbeat request but received error UNKNOWN_SERVER_ERROR.\n"

  expect(isRefused(refusal("UNKNOWN_SERVER_ERROR").repeat(3))).toBe(true)
  expect(isRefused(heartbeat.repeat(3))).toBe(true)
  expect(isRefused(refusal("UNKNOWN_SERVER_ERROR") + refusal("DUPLICATE_BROKER_REGISTRATION").repeat(9))).toBe(false)
})

test("a leader names its slow followers", () => {
  const line = "INFO [Partition my-orders-4 broker=1] Shrinking ISR from 3,1,2 to 1. Leader: (highWatermark: 1)"

  expect(findSlowFollowers(line)).toEqual([3, 2].map((broker) => ({ topic: "my-orders", index: 4, broker })))
})

test("a port that is taken is no fault of Kafka", () => {
  expect(findMachineError("java.net.BindException: Address already in use")).toBe("Address already in use")
  expect(findMachineError("Encountered fatal fault: Error loading metadata log")).toBeUndefined()
})
