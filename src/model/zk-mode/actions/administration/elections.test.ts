import { expect, test } from "vitest"
import { acknowledgedRecordsSurvive } from "../../../../../properties/kafka/acknowledged-records-survive.ts"
import {
  clusterOf,
  controllerOf,
  recordsAt,
  runUntil,
  storedState,
} from "../../../../../test/helpers/clusters/cluster.ts"
import { run } from "../../../../../test/helpers/clusters/zookeeper.ts"
import { clusterHeals } from "../../../../../test/helpers/properties/cluster-heals.ts"

const partition = "orders-0"

/** Of three brokers, 1 leads the only partition, and 2 is its follower. */
const model = clusterOf(
  {
    zookeeper: { servers: 1 },
    kafka: {
      brokers: 3,
      topics: { orders: { partitions: 1, replicationFactor: 2, minInsyncReplicas: 1, startIndex: 0 } },
    },
  },
  { records: 1, brokerCrashes: 2, uncleanElections: 1 },
)

test("an administrator makes a replica outside the ISR the leader, and its missing record is lost", () => {
  const alone = runUntil(model, run(model, model.initial, ["CrashBroker", { broker: 2 }]))
  const written = runUntil(model, run(model, alone, ["Produce", { client: 1, partition, acks: "all" }]))
  expect(() => run(model, written, ["ElectUncleanLeader", { broker: controllerOf(written), partition }])).toThrow()

  const down = runUntil(model, run(model, written, ["CrashBroker", { broker: 1 }]))
  const back = runUntil(model, run(model, down, ["RestartBroker", { broker: 2 }]))
  expect(storedState(back, partition)).toMatchObject({ leader: null, isr: [1] })

  const elected = runUntil(model, run(model, back, ["ElectUncleanLeader", { broker: controllerOf(back), partition }]))
  expect(storedState(elected, partition)).toMatchObject({ leader: 2, isr: [2] })
  expect(acknowledgedRecordsSurvive.broken(elected)).toMatchObject({ record: 1, broker: 2 })

  const healed = runUntil(model, elected, { healing: true })
  expect(recordsAt(healed, 1, partition)).toEqual([])
  expect(clusterHeals.broken(healed)).toBeNull()
})

test.each([
  ["lastMember", "on", [2]],
  ["emptiedIfUnclean", "off", [2]],
  ["emptiedIfUnclean", "on", []],
])(
  "under %s with unclean elections %s, the last death leaves the ISR %j (KAFKA-5083)",
  (offlineIsr, uncleanElection, isr) => {
    const topics = { orders: { partitions: 1, replicationFactor: 1, minInsyncReplicas: 1, startIndex: 1 } }
    const old = clusterOf(
      { zookeeper: { servers: 1 }, kafka: { brokers: 2, topics, offlineIsr, uncleanElection } },
      { brokerCrashes: 1 },
    )
    const dead = runUntil(old, run(old, old.initial, ["CrashBroker", { broker: 2 }]))
    expect(storedState(dead, partition)?.isr).toEqual(isr)
  },
)
