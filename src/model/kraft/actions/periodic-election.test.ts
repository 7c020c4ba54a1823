import { expect, test } from "vitest"
import { runUntil } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import type { Rules } from "../../rules.ts"
import { kraftClusterConfig, noKraftBudgets } from "../config.ts"
import { newestVersion } from "../metadata-log.ts"
import { kraftCluster } from "../model.ts"
import type { KraftCluster } from "../state.ts"

const ordersIn = (state: KraftCluster) => newestVersion(state).metadata.partitions["orders-0"]

/** The settled partition while its first replica is down, and after that broker is back. */
function restartFirstReplica(autoLeaderRebalance: boolean, rules?: Rules) {
  const kafka = { autoLeaderRebalance, topics: { orders: { replicas: [[1, 2, 3]] } } }
  const config = kraftClusterConfig.parse({ kafka, start: "settled", budgets: { ...noKraftBudgets, brokerCrashes: 1 } })
  const model = kraftCluster(config, rules)
  const down = runUntil(model, run(model, model.initial, ["CrashBroker", { broker: 1 }]))
  const back = runUntil(model, run(model, down, ["RestartBroker", { broker: 1 }]))
  return { down: ordersIn(down), back: ordersIn(back) }
}

test("the first replica gets its partition back once it is in the ISR, in one more leader epoch", () => {
  const { down, back } = restartFirstReplica(true)
  expect(down?.leader).toBe(2)
  expect(back).toMatchObject({ leader: 1, leaderEpoch: Number(down?.leaderEpoch) + 1 })
  expect(back?.isr).toHaveLength(3)
})

test("without the setting, the leader stays", () => {
  expect(restartFirstReplica(false).back?.leader).toBe(2)
})

test("a replaced rule that always elects another follower lets the cluster settle", () => {
  const rules: Rules = {
    electLeader: (input, original) => (input.election === "preferred" ? (input.leader === 2 ? 3 : 2) : original(input)),
  }
  expect(restartFirstReplica(true, rules).back?.leader).toBe(2)
})
