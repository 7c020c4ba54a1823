import { expect, test } from "vitest"
import { threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import type { IsrChange } from "../../broker/messages.ts"
import { newestVersion } from "../metadata-log.ts"
import { withAlteredPartition } from "./alter-partition.ts"
import type { ControllerRules } from "./elections.ts"
import type { PartitionRegistration } from "./partition.ts"

const partition = "orders-0"
const { metadata } = newestVersion(threeReplicas({}, { kafka: { brokers: 4 } }).initial)
const { leaderEpoch, partitionEpoch } = metadata.partitions[partition] as PartitionRegistration
const epochOf = (broker: number): number => metadata.brokers[broker]?.epoch ?? 0

/** Broker 1 leads the replicas 1, 2 and 3, and wants to remove broker 3 from the ISR. Returns the new ISR, or the error. */
function alter(more: Partial<IsrChange> = {}, broker = 1, brokerEpoch = epochOf(broker)) {
  const change = { topicId: 1, leaderEpoch, partitionEpoch, isr: [1, 2], ...more }
  const after = withAlteredPartition({} as ControllerRules, metadata, { broker, brokerEpoch, partition, change })
  return typeof after === "string" ? after : after.partitions[partition]?.isr
}

test("the controller stores the ISR of a leader that knows the current epochs", () => {
  expect(alter()).toEqual([1, 2])
})

test("an earlier process of the leader's broker cannot change the ISR", () => {
  expect(alter({}, 1, epochOf(1) - 1)).toBe("STALE_BROKER_EPOCH")
})

test("a leader that knows a later epoch shows that there is a later controller", () => {
  expect(alter({ leaderEpoch: leaderEpoch + 1 })).toBe("NOT_CONTROLLER")
  expect(alter({ partitionEpoch: partitionEpoch + 1 })).toBe("NOT_CONTROLLER")
})

test("a follower cannot change the ISR", () => {
  expect(alter({}, 2)).toBe("INVALID_REQUEST")
})

test("an ISR must contain the leader, and only replicas", () => {
  expect(alter({ isr: [2, 3] })).toBe("INVALID_REQUEST")
  expect(alter({ isr: [1, 2, 4] })).toBe("INVALID_REQUEST")
})
