import { expect, test } from "vitest"
import { ordersPartition, runUntil, threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { KraftCluster } from "../state.ts"

test("an administrator makes a replica outside the ISR the leader, if nobody else can lead", () => {
  const kraft = { eligibleLeaderReplicas: "off" }
  const model = threeReplicas({ brokerCrashes: 3, uncleanElections: 1 }, { kraft })
  const crash = (from: KraftCluster, broker: number) => runUntil(model, run(model, from, ["CrashBroker", { broker }]))
  const elect = ["ElectUncleanLeader", { partition: "orders-0" }] as const
  const alone = crash(crash(model.initial, 2), 3)
  expect(() => run(model, alone, elect)).toThrow("not enabled")
  const back = runUntil(model, run(model, crash(alone, 1), ["RestartBroker", { broker: 2 }]))
  expect(ordersPartition(back)).toMatchObject({ leader: null, isr: [1] })
  expect(ordersPartition(runUntil(model, run(model, back, elect)))).toMatchObject({ leader: 2, isr: [2] })
})
