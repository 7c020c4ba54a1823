import { expect, test } from "vitest"
import { bootstrapAnswersAgree } from "../../../../../properties/kafka/bootstrap-answers-agree.ts"
import { clusterOf, controllerOf, runUntil, threeReplicas } from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../../test/helpers/properties/cluster-heals.ts"

const audit = { partitions: 1, replicationFactor: 3, minInsyncReplicas: 1, exists: false }
const orders = { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2, startIndex: 0 }

test("a broker is added at run time, hosts new partitions, and is removed again", () => {
  const model = clusterOf(threeReplicas({ spareBrokers: 1, topics: { orders, audit } }), {
    brokersAdded: 1,
    brokersRemoved: 1,
    topicsCreated: 1,
  })
  const added = runUntil(model, run(model, model.initial, ["AddBroker", { broker: 4 }]))
  for (const broker of [1, 2, 3, 4]) expect(added.metadata[broker]?.brokers).toEqual([1, 2, 3, 4])
  expect(bootstrapAnswersAgree.broken(added)).toBeNull()

  const controller = controllerOf(added)
  const created = runUntil(
    model,
    run(model, added, ["CreateTopic", { broker: controller, topic: "audit", startIndex: 3 }]),
  )
  expect(created.replicas["4/audit-0"]?.leadership).toMatchObject({ isr: expect.arrayContaining([4]) })

  const removed = runUntil(model, run(model, created, ["RemoveBroker", { broker: 4 }]))
  for (const broker of [1, 2, 3]) expect(removed.metadata[broker]?.brokers).toEqual([1, 2, 3])
  expect(removed.metadata[1]?.partitions["audit-0"]?.leader).not.toBe(4)
  expect(clusterHeals.broken(removed)).toBeNull()
})
