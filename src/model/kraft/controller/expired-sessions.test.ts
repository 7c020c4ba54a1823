import { expect, test } from "vitest"
import { threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { newestVersion } from "../metadata-log.ts"
import type { MetadataImage } from "../state.ts"
import type { ControllerRules } from "./elections.ts"
import { withExpired } from "./expired-sessions.ts"

const rules = { eligibleLeaderReplicas: "off", uncleanElection: "off", expiredSessions: "oneByOne" } as ControllerRules
const { metadata } = newestVersion(threeReplicas().initial)
const stateOf = ({ partitions }: MetadataImage) => partitions["orders-0"]

test("brokers whose sessions end together are fenced one after the other", () => {
  const after = withExpired(rules, metadata, [1, 2])
  expect(stateOf(after)).toMatchObject({ leader: 3, isr: [3] })
})

test("together, each is fenced as if the others were alive (KAFKA-13173)", () => {
  const after = withExpired({ ...rules, expiredSessions: "together" }, metadata, [1, 2])
  expect([1, 2, 3].map((broker) => after.brokers[broker]?.isFenced)).toEqual([true, true, false])
  expect(stateOf(after)).toMatchObject({ leader: 2, isr: [1, 3] })
  expect(stateOf(after)?.partitionEpoch).toBe((stateOf(metadata)?.partitionEpoch ?? 0) + 2)
})
