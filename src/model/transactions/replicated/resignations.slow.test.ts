import { expect, test } from "vitest"
import { systems } from "../../../../properties/systems.ts"
import { always, explore, type Model, sometimes } from "../../../engine/index.ts"
import type { System } from "../../../formats/spec/system.ts"
import { transactionLog } from "../entries.ts"
import type { ReplicatedTxnState } from "./logs.ts"

const leads = (state: ReplicatedTxnState, broker: number | string, partition: string, epoch: number) => {
  const replica = state.replicas[`${broker}/${partition}`]
  return replica?.leadership != null && replica.leaderEpoch === epoch
}

const onlyLeadersRemember = always<ReplicatedTxnState>({
  name: "only-leaders-remember",
  says: "A coordinator's memory and a request at a leader last only as long as that leadership",
  broken(state) {
    for (const [broker, coordinator] of Object.entries(state.coordinators))
      if (coordinator && !leads(state, broker, transactionLog, coordinator.epoch)) return { broker }
    for (const [name, call] of Object.entries(state.calls)) {
      if (!call?.atLeader || !("partition" in call.request)) continue
      if (!leads(state, call.atLeader.broker, call.request.partition, call.atLeader.leaderEpoch)) return { name }
    }
    return null
  },
})

const resignsWhileRunning = sometimes<ReplicatedTxnState>({
  name: "a-running-coordinator-resigns",
  says: "A coordinator resigns, and its broker goes on running",
  reached: (before, after) =>
    [1, 2].some((id) => before.coordinators[id] && !after.coordinators[id] && after.brokers[id]?.status === "up"),
})

test.each([
  ["kraft", { prompt: ["control", "checkpoints"] }],
  ["cluster", { prompt: ["control", "checkpoints", "zookeeper"], zookeeper: { servers: 1 } }],
])("in the model %s, no leadership ends unnoticed, not even within a prompt delivery", (name, more) => {
  const system = systems.find((one) => one.name === name) as System
  const config = system.config.parse({
    ...more,
    kafka: { brokers: 2, clients: 0, topics: { orders: { replicationFactor: 2, minInsyncReplicas: 1 } } },
    transactions: { stateTopic: { minInsyncReplicas: 1 } },
    budgets: { controlledShutdowns: 1, diskFailures: 1, reassignments: 1, secondBrokers: 1, lostDisks: 1 },
  })
  const options = { runs: 25, depth: 60, seed: 1 }
  expect(
    explore(
      system.model(config) as unknown as Model<ReplicatedTxnState>,
      [onlyLeadersRemember, resignsWhileRunning],
      options,
    ).verdict,
  ).toBe("passed")
})
