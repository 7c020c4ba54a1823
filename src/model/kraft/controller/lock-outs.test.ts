import { describe, expect, test } from "vitest"
import { threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { kraftBehaviour } from "../behaviour.ts"
import { newestVersion } from "../metadata-log.ts"
import type { MetadataImage } from "../state.ts"
import { applyRegistration, fenceBroker, unfenceBroker, withOfflineDirectories } from "./brokers.ts"
import type { ControllerDecision } from "./decision.ts"
import type { ControllerRules } from "./elections.ts"
import { failsToRegister, failsToUnfence } from "./lock-outs.ts"
import { withoutReassignment, withReplicas } from "./reassign.ts"
import { withSettings } from "./topic-settings.ts"
import { withoutTopic } from "./topics.ts"

const released: ControllerRules = { ...kraftBehaviour.parse({}), uncleanElection: "off" }
const { metadata: healthy } = newestVersion(threeReplicas().initial)
const afterCrash = { epoch: 100, hasStoppedCleanly: false }
const afterStop = { epoch: 100, hasStoppedCleanly: true }

function accepted(decision: ControllerDecision): MetadataImage {
  if (typeof decision === "string") throw new Error(decision)
  return decision
}

const withMinIsr = (rules: ControllerRules, metadata: MetadataImage, minInsyncReplicas: number): MetadataImage =>
  accepted(withSettings(rules, metadata, "orders", { minInsyncReplicas }))

const deleted = (metadata: MetadataImage): MetadataImage => accepted(withoutTopic(metadata, "orders"))

describe("the index of eligible replicas", () => {
  // Broker 3 left while the ISR was large enough, so only broker 2 is eligible.
  const eligible = fenceBroker(released, fenceBroker(released, healthy, 3), 2)
  const cleared = withMinIsr(released, eligible, 1)

  test("locks out a broker that has crashed, once its cleared ELR belongs to a deleted topic", () => {
    expect(failsToRegister(released, deleted(cleared), 2, afterCrash)).toBe(true)
    expect(failsToRegister(released, deleted(cleared), 2, afterStop)).toBe(false)
    expect(failsToRegister(released, deleted(cleared), 3, afterCrash)).toBe(false)
    expect(failsToRegister(released, cleared, 2, afterCrash)).toBe(false)
    expect(failsToRegister(released, deleted(eligible), 2, afterCrash)).toBe(false)
  })

  test("keeps the entry while the broker comes back, so a later crash locks it out", () => {
    const back = unfenceBroker(released, applyRegistration(released, cleared, 2, afterCrash), 2)
    expect(failsToRegister(released, deleted(back), 2, { ...afterCrash, epoch: 101 })).toBe(true)
  })

  test("keeps no entry under updated", () => {
    const rules: ControllerRules = { ...released, elrIndex: "updated" }
    expect(withMinIsr(rules, eligible, 1)).not.toHaveProperty("staleElrs")
  })

  // Broker 1 was eligible when the setting changed. It was elected later, and is the only eligible replica again.
  const again = (rules: ControllerRules): MetadataImage => {
    const before = withMinIsr(rules, fenceBroker(rules, eligible, 1), 1)
    const leads = accepted(withSettings(rules, before, "orders", { uncleanElection: true }))
    return fenceBroker(rules, unfenceBroker(rules, leads, 1), 1)
  }

  test("forgets a deleted topic for a broker that is eligible at that time", () => {
    expect(deleted(again(released)).staleElrs).toEqual([{ broker: 2, partition: null }])
  })

  test.each([
    ["updated", 1],
    ["stale", 2],
  ] as const)("under %s, a registration changes such a partition %i times", (elrIndex, times) => {
    const rules = { ...released, elrIndex }
    const epoch = ({ partitions }: MetadataImage): number => partitions["orders-0"]?.partitionEpoch ?? Number.NaN
    expect(epoch(applyRegistration(rules, again(rules), 1, afterCrash)) - epoch(again(rules))).toBe(times)
  })
})

describe("a last known leader that a cancellation has removed", () => {
  const rules: ControllerRules = { ...released, uncleanElection: "on" }
  const onlyTwo = accepted(withReplicas(rules, healthy, "orders-0", [2]))
  const moving = fenceBroker(rules, accepted(withReplicas(rules, withMinIsr(rules, onlyTwo, 1), "orders-0", [1])), 2)
  const cancelled = accepted(withoutReassignment(rules, moving, "orders-0"))

  test("locks out the broker in the ISR after a crash", () => {
    expect(cancelled.partitions["orders-0"]).toMatchObject({ replicas: [2], isr: [2], leader: null, lastLeader: 1 })
    expect(failsToRegister(rules, cancelled, 2, afterCrash)).toBe(true)
    expect(failsToRegister(rules, cancelled, 2, afterStop)).toBe(false)
    expect(failsToRegister(rules, moving, 2, afterCrash)).toBe(false)
  })

  test("lets that broker in while it is fenced itself, and stays fenced until the partition has a leader", () => {
    const bothAway = fenceBroker(rules, cancelled, 1)
    expect(failsToRegister(rules, bothAway, 2, afterCrash)).toBe(false)
    const waiting = applyRegistration(rules, bothAway, 2, afterCrash)
    expect([1, 2].map((broker) => failsToUnfence(rules, waiting, broker))).toEqual([true, false])
    expect(failsToUnfence(rules, unfenceBroker(rules, waiting, 2), 1)).toBe(false)
  })

  test("is not noted under atEmptyIsr", () => {
    const older = accepted(withoutReassignment({ ...rules, lastLeaderNoted: "atEmptyIsr" }, moving, "orders-0"))
    expect(older.partitions["orders-0"]).toMatchObject({ leader: null, lastLeader: null })
  })

  test("does so even if the disk of its former replica has failed", () => {
    const failed = withOfflineDirectories(rules, cancelled, 1, { "orders-0": 1 })
    expect(failsToRegister(rules, failed, 2, afterCrash)).toBe(true)
  })

  test("is left out under skipped", () => {
    const corrected: ControllerRules = { ...rules, removedLastLeader: "skipped" }
    expect(failsToRegister(corrected, cancelled, 2, afterCrash)).toBe(false)
    const back = unfenceBroker(corrected, applyRegistration(corrected, cancelled, 2, afterCrash), 2)
    expect(back.partitions["orders-0"]).toMatchObject({ leader: 2, isr: [2] })
  })
})
