import { describe, expect, test } from "vitest"
import { toCanonicalJson } from "../../src/engine/data.ts"
import { initialState, type Model } from "../../src/engine/index.ts"
import { enabledSteps, take } from "../../src/engine/walk.ts"
import { kraftCluster, kraftClusterConfig, noKraftBudgets } from "../../src/model/kraft/index.ts"
import type { NetworkedState } from "../../src/model/network/faults.ts"
import type { WithLateChannels } from "../../src/model/network/late-channels.ts"
import { clusterOf } from "../helpers/clusters/cluster.ts"

type State = NetworkedState & Partial<WithLateChannels>
type Build = (timing: object) => Model<State>

const kafka = (brokers: number, clients: number): object => ({
  brokers,
  clients,
  consumer: "idle",
  topics: { orders: { partitions: 1, replicationFactor: brokers, minInsyncReplicas: 1 } },
})

const withZooKeeper =
  (given: object, budgets: Record<string, number> = {}): Build =>
  (timing) =>
    clusterOf({ zookeeper: { servers: 1 }, ...given, ...timing }, budgets) as unknown as Model<State>

const withKraft =
  (given: object, budgets: object = {}): Build =>
  (timing) =>
    kraftCluster(
      kraftClusterConfig.parse({ ...given, ...timing, budgets: { ...noKraftBudgets, ...budgets } }),
    ) as unknown as Model<State>

/** All reachable states, without the parts that count the late channels. */
function reachable(model: Model<State>): ReadonlySet<string> {
  const states = new Map([[toCanonicalJson(model.initial), initialState(model)]])
  for (const state of states.values())
    for (const step of enabledSteps(model, state)) {
      const after = take(state, step)
      states.set(toCanonicalJson(after), after)
    }
  return new Set(
    [...states.values()].map((state) =>
      toCanonicalJson({ ...state, lateChannels: {}, budgets: { ...state.budgets, late: 0 } }),
    ),
  )
}

describe.each<[string, Build]>([
  ["a record", withZooKeeper({ kafka: kafka(1, 1), prompt: ["clients", "checkpoints"] }, { records: 1 })],
  [
    "a cut with KRaft",
    withKraft({ kafka: kafka(1, 1), prompt: ["clients"], inFlight: "dropped" }, { records: 1, cuts: 1 }),
  ],
  ["replication", withZooKeeper({ kafka: kafka(2, 1), prompt: ["fetches"] }, { records: 1 })],
  ["a cold start", withZooKeeper({ kafka: kafka(1, 0), prompt: ["zookeeper", "fromController"], start: "cold" })],
  [
    "a crash with KRaft",
    withKraft({ kafka: kafka(1, 0), prompt: ["control"], start: "settled" }, { brokerCrashes: 1 }),
  ],
])("%s", (_, build) => {
  test("`late: 0` changes neither the state nor the actions", () => {
    const without = build({})
    const none = build({ late: 0 })
    expect(none.initial).toStrictEqual(without.initial)
    expect(none.initial).not.toHaveProperty("lateChannels")
    expect(none.actions.map(({ name }) => name)).toEqual(without.actions.map(({ name }) => name))
  })

  test("more late channels only add states, up to those of the model without `prompt`", () => {
    const channels = build({ late: 1 }).actions.find(({ name }) => name === "DelayChannel")?.choices.length ?? 0
    let before = reachable(build({ late: 0 }))
    for (const late of new Set([1, 2, channels])) {
      const now = reachable(build({ late }))
      expect([...before].filter((state) => !now.has(state))).toEqual([])
      if (late === 1) expect(now.size).toBeGreaterThan(before.size)
      before = now
    }
    expect([...before].toSorted()).toEqual([...reachable(build({ prompt: [] }))].toSorted())
  })
})

test.each(["cold", "returning", "settled", "restarted"])(
  "the start `%s` delivers nothing before a channel can be late",
  (start) => {
    const common = ["clients", "control", "fetches", "checkpoints"]
    for (const build of [
      withZooKeeper({ kafka: kafka(2, 1), start, prompt: [...common, "zookeeper"] }),
      withKraft({ kafka: kafka(2, 1), kraft: { grain: "raft" }, start, prompt: [...common, "elections"] }),
    ])
      expect(build({}).initial).toEqual(build({ prompt: [] }).initial)
  },
)
