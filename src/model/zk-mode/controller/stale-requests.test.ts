import { produce } from "immer"
import { expect, test } from "vitest"
import { clusterOf, threeReplicas } from "../../../../test/helpers/clusters/cluster.ts"
import { createKafka } from "../../broker/config.ts"
import { clusterConfig } from "../config.ts"
import { isrInZooKeeper } from "../replica/change-isr.ts"
import { alterPartition } from "./alter-partition.ts"
import { beginShutdown } from "./controlled-shutdown.ts"
import { controllerIn } from "./state.ts"

const { initial } = clusterOf(threeReplicas())
const kafka = createKafka(clusterConfig.parse(threeReplicas()).kafka, isrInZooKeeper)
const { live } = controllerIn(initial, 1)

test("the controller rejects a new ISR that builds on an older partition epoch, without a write", () => {
  const ask = (partitionEpoch: number) =>
    produce(initial, (draft) => {
      Object.assign(controllerIn(draft, 1).states["orders-0"] ?? {}, { leader: 2, version: 4 })
      const change = { topicId: 1, leaderEpoch: 0, partitionEpoch, isr: [2, 1] }
      alterPartition(kafka, draft, 1, { broker: 2, brokerEpoch: live[2] ?? 0, partition: "orders-0", change })
    })
  expect(controllerIn(ask(4), 1).task).toMatchObject({ kind: "altering" })
  expect(controllerIn(ask(3), 1).task).toBeNull()
  expect(ask(3).controllerRequestChannels["broker1>broker2"]).toMatchObject([
    { result: { error: "INVALID_UPDATE_VERSION" } },
  ])
})

test("a controlled shutdown of a broker's earlier process does not stop the replicas of its new one", () => {
  const ask = (brokerEpoch: number) =>
    produce(initial, (draft) => void beginShutdown(kafka, draft, 1, { broker: 2, brokerEpoch }))
  const [current, stale] = [ask(live[2] ?? 0), ask((live[2] ?? 0) - 1)]
  expect(controllerIn(current, 1).shuttingDown).toEqual([2])
  expect(current.controlChannels["broker1>broker2"]).toMatchObject([{ kind: "StopReplica" }])
  expect(stale.controllers).toEqual(initial.controllers)
  expect(stale.controlChannels).toEqual(initial.controlChannels)
  expect(stale.controllerRequestChannels["broker1>broker2"]).toMatchObject([{ remaining: null }])
})
