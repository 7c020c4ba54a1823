import { expect, test } from "vitest"
import { threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { newestVersion } from "../metadata-log.ts"
import type { MetadataImage } from "../state.ts"
import { fenceBroker, unfenceBroker } from "./brokers.ts"
import type { ControllerRules } from "./elections.ts"
import { withReplicas } from "./reassign.ts"

const rules = { reassignmentEnds: "isrKept", uncleanElection: "off" } as ControllerRules
const { metadata } = newestVersion(threeReplicas({}, { kafka: { brokers: 4 } }).initial)

function reassigned(now: ControllerRules, before: MetadataImage, target: readonly number[]): MetadataImage {
  const decision = withReplicas(now, before, "orders-0", target)
  if (typeof decision === "string") throw new Error(decision)
  return decision
}

/** With keepsAdding, this is what Kafka's own PartitionChangeBuilder answers: that of 4.2.1, and that of 4.4.0. */
test.each([
  ["replaces", "isrKept", { replicas: [1, 2, 3], adding: [], removing: [] }],
  ["keepsAdding", "allInSync", { replicas: [1, 2, 3], adding: [], removing: [] }],
  ["keepsAdding", "isrKept", { replicas: [1, 2, 3, 4], adding: [4], removing: [4] }],
] as const)("a reassignment is taken back: %s, %s", (secondReassignment, reassignmentEnds, expected) => {
  const now = { ...rules, secondReassignment, reassignmentEnds }
  const moving = reassigned(now, metadata, [1, 2, 4])
  expect(moving.partitions["orders-0"]).toMatchObject({ replicas: [1, 2, 4, 3], adding: [4], removing: [3] })
  expect(reassigned(now, moving, [1, 2, 3]).partitions["orders-0"]).toMatchObject(expected)
})

/** With missed, this is what the PartitionChangeBuilder of Kafka 4.4.0 answers. */
test.each([
  ["missed", { leader: 1, isr: [1], replicas: [1, 2], removing: [2] }],
  ["noticed", { leader: 1, isr: [1], replicas: [1], removing: [] }],
] as const)("an election brings the replica that stays into the ISR: %s", (endAtElection, expected) => {
  const now: ControllerRules = { ...rules, eligibleLeaderReplicas: "on", endAtElection }
  const two = reassigned(now, metadata, [1, 2])
  const waiting = reassigned(now, fenceBroker(now, fenceBroker(now, two, 2), 1), [1])
  expect(unfenceBroker(now, waiting, 1).partitions["orders-0"]).toMatchObject(expected)
})
