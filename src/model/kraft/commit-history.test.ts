import { expect, test } from "vitest"
import { reassignmentsStand } from "../../../properties/kafka/reassignments-stand.ts"
import { threeReplicas } from "../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../test/helpers/clusters/zookeeper.ts"

const orders = { expandsTo: 2, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 0 }
const model = threeReplicas(
  { reassignments: 2, topicsExpanded: 2, controllerFailovers: 1 },
  { kafka: { brokers: 2, topics: { orders } } },
)
const expand = ["ExpandTopic", { topic: "orders" }] as const
const uncommitted = run(model, model.initial, ["ReassignReplica", { partition: "orders-0", from: 1, to: 2 }], expand, [
  "ReverseReplicas",
  { partition: "orders-1" },
])
const { committed } = uncommitted.metadataLog

test("a partition whose creation was lost in a failover can be created with other replicas", () => {
  const after = run(model, uncommitted, ["ChangeController", { keeps: committed }], expand, ["CommitMetadata", {}])
  expect(reassignmentsStand.broken(after)).toBeNull()
  expect(Object.keys(after.history.reassigned)).toEqual(["orders-0"])
})

test("the reassignments of a partition that survives the failover are still checked", () => {
  const after = run(model, uncommitted, ["ChangeController", { keeps: committed + 2 }])
  expect(after.history.reassigned["orders-1"]).toEqual(uncommitted.history.reassigned["orders-1"])
})
