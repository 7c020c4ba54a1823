import { expect, test } from "vitest"
import { threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { administered } from "../../../../test/helpers/clusters/kraft-admin.ts"
import { newestVersion } from "../metadata-log.ts"
import { applyRegistration, applyReregistration } from "./brokers.ts"
import type { ControllerRules } from "./elections.ts"

const rules = { eligibleLeaderReplicas: "on", uncleanStop: "noticed", uncleanElection: "off" } as ControllerRules
const { metadata } = newestVersion(threeReplicas().initial)
const incarnation = { epoch: 100, hasStoppedCleanly: false }

test("a broker that was not fenced yet gives up its leadership when it registers", () => {
  const after = applyRegistration({ ...rules, returnBeforeFencing: "cleanedUp" }, metadata, 1, incarnation)
  expect(after.brokers[1]).toEqual({ epoch: 100, isFenced: true, isStopping: false })
  expect(after.partitions["orders-0"]).toMatchObject({ leader: 2, isr: [2, 3] })
})

test("under ignored, it leads on in the same epoch (KAFKA-18106)", () => {
  const after = applyRegistration({ ...rules, returnBeforeFencing: "ignored" }, metadata, 1, incarnation)
  expect(after.brokers[1]).toEqual({ epoch: 100, isFenced: true, isStopping: false })
  expect(after.partitions).toBe(metadata.partitions)
})

test.each([
  ["amended", { ...metadata.brokers[1], amendedAt: 100 }],
  ["newEpoch", { epoch: 100, isFenced: false, isStopping: false }],
  ["fenced", { epoch: 100, isFenced: true, isStopping: false }],
] as const)("the registration of a running broker that registers again: %s", (value, expected) => {
  expect(applyReregistration({ ...rules, registeredAgain: value }, metadata, 1, 100).brokers[1]).toEqual(expected)
})

test.each([
  ["cleanedUp", 2],
  ["ignored", null],
] as const)("under %s, the registration of a fenced broker elects %s uncleanly", (returnBeforeFencing, leader) => {
  const lonely = administered([1], { uncleanElection: true }, { kraft: { eligibleLeaderReplicas: "off" } }).kill(1)
  const moving = newestVersion(lonely.ask({ is: "reassign", replicas: [2] }).state).metadata
  const after = applyRegistration(
    { ...rules, eligibleLeaderReplicas: "off", returnBeforeFencing },
    moving,
    1,
    incarnation,
  )
  expect(after.partitions["orders-0"]?.leader).toBe(leader)
})
