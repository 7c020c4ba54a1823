import { expect, test } from "vitest"
import { threeReplicas } from "../../test/helpers/clusters/kraft.ts"
import { run } from "../../test/helpers/clusters/zookeeper.ts"
import { isrMembersAreLive } from "./isr-members-are-live.ts"

const choice = { partition: "orders-0" }
const cancel = { action: "CancelReassignment", choice }
const topics = { orders: { replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 } }

test("a fenced broker may join an ISR only by a cancellation that would leave it empty, if unclean elections are allowed", () => {
  const model = threeReplicas(
    { brokerCrashes: 1, reassignments: 2 },
    { kafka: { brokers: 2, topics, uncleanElection: "on" } },
  )
  const moving = run(
    model,
    model.initial,
    ["CrashBroker", { broker: 2 }],
    ["ReassignReplica", { ...choice, from: 2, to: 1 }],
  )
  const elected = run(model, moving, ["ExpireLostSession", { broker: 2 }])
  const cancelled = run(model, elected, [cancel.action, choice])
  expect(isrMembersAreLive(true).broken(elected, cancelled, cancel)).toBeNull()
  expect(isrMembersAreLive(true).broken(elected, cancelled, { action: "ReverseReplicas", choice })).toMatchObject({
    broker: 2,
  })

  expect(isrMembersAreLive(false).broken(elected, cancelled, cancel)).toMatchObject({ broker: 2 })
  for (const uncleanElection of [true, false]) {
    const overridden = structuredClone(elected)
    Object.assign(overridden.metadataLog.versions.at(-1)?.metadata.topics.orders ?? {}, { uncleanElection })
    expect(isrMembersAreLive(!uncleanElection).broken(overridden, cancelled, cancel) === null).toBe(uncleanElection)
  }

  const withOriginalInSync = structuredClone(elected)
  Object.assign(withOriginalInSync.metadataLog.versions.at(-1)?.metadata.partitions["orders-0"] ?? {}, { adding: [] })
  expect(isrMembersAreLive(true).broken(withOriginalInSync, cancelled, cancel)).toMatchObject({ broker: 2 })
})
