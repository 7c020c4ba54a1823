import { expect, test } from "vitest"
import { clusterOf, runUntil, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"

test.each([1, 2, 3])("a client that knows only broker %i learns the whole cluster from it", (broker) => {
  const model = clusterOf({ ...threeReplicas(), start: "cold" })
  const rest = runUntil(model, model.initial, { hold: ({ action }) => action === "RequestMetadata" })
  expect(rest.clients.client1?.metadata).toBeNull()
  const bootstrapped = run(
    model,
    rest,
    ["RequestMetadata", { broker, client: 1 }],
    ["HandleMetadata", { broker, client: 1 }],
    ["HandleMetadataResponse", { broker, client: 1 }],
  )
  expect(bootstrapped.clients.client1?.metadata).toMatchObject({
    brokers: [1, 2, 3],
    partitions: { "orders-0": { leader: expect.any(Number), topicId: 1 } },
  })
})
