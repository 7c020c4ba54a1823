import { expect, test } from "vitest"
import { kraftCluster, kraftClusterConfig } from "../../src/model/kraft/index.ts"
import { run } from "../../test/helpers/clusters/zookeeper.ts"
import { reassignmentsKeepTheIsr } from "./reassignments-keep-the-isr.ts"

test("a member that is fenced just before a reassignment ends was not dropped by the reassignment", () => {
  const model = kraftCluster(
    kraftClusterConfig.parse({
      kafka: { brokers: 3, topics: { orders: { replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } } },
      start: "settled",
      prompt: ["clients", "control", "fetches", "checkpoints"],
      budgets: { brokerCrashes: 1, reassignments: 1 },
    }),
  )
  const expiry = { action: "ExpireLostSession", choice: { broker: 1 } }
  const before = run(
    model,
    model.initial,
    ["CrashBroker", { broker: 1 }],
    ["ReassignReplica", { partition: "orders-0", from: 2, to: 3 }],
  )
  const after = run(model, before, [expiry.action, expiry.choice])
  expect(reassignmentsKeepTheIsr.broken(before, after, expiry)).toBeNull()

  const inOneChange = structuredClone(after)
  const partitionIn = (state: typeof after) => state.metadataLog.versions.at(-1)?.metadata.partitions["orders-0"]
  Object.assign(partitionIn(inOneChange) ?? {}, { partitionEpoch: (partitionIn(before)?.partitionEpoch ?? 0) + 1 })
  expect(reassignmentsKeepTheIsr.broken(before, inOneChange, expiry)).toMatchObject({ isr: [3], before: [1, 2] })
})
