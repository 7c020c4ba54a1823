import { describe, expect, test } from "vitest"
import { idempotentRecordsAppearOnce } from "../../../../properties/kafka/idempotent-records-appear-once.ts"
import {
  clusterOf,
  controllerOf,
  recordsAt,
  runUntil,
  threeReplicas,
} from "../../../../test/helpers/clusters/cluster.ts"
import { canRun, run } from "../../../../test/helpers/clusters/zookeeper.ts"

const produce = ["Produce", { client: 1, partition: "orders-0", acks: "all" }] as const
const appended = [produce, ["HandleProduce", { broker: 2, client: 1 }]] as const
const lost = ["RequestTimesOut", { client: 1, role: "producer" }] as const
const cut = ["CutLink", { from: "broker2", to: "client1", inFlight: "dropped" }] as const
const healed = ["HealLink", { from: "broker2", to: "client1" }] as const

const clusterWith = (behaviour: Readonly<Record<string, unknown>>) =>
  clusterOf(
    { ...threeReplicas(behaviour), start: "restarted", inFlight: "dropped" },
    {
      records: 2,
      cuts: 1,
      preferredElections: 1,
    },
  )

describe("a record whose acknowledgement was lost", () => {
  test("is sent again and stored once if the producer is idempotent", () => {
    const model = clusterWith({ producer: "idempotent" })
    const state = runUntil(model, run(model, model.initial, ...appended, cut, lost, healed))
    expect([1, 2, 3].map((broker) => recordsAt(state, broker, "orders-0"))).toEqual([[1], [1], [1]])
    expect(state.clients.client1).toMatchObject({
      pipeline: { batches: [], requests: [] },
      outstanding: { producer: null },
    })
    expect(state.history.acknowledged["orders-0"]?.map(({ offset }) => offset)).toEqual([0])
    const next = runUntil(model, run(model, state, produce))
    expect(next.replicas["2/orders-0"]?.log[1]).toEqual({
      epoch: 0,
      value: 2,
      producer: { id: "client1", epoch: 0, sequence: 1 },
    })
  })

  test("is stored twice if the producer only retries", () => {
    const model = clusterWith({ producer: "retries" })
    const state = runUntil(model, run(model, model.initial, ...appended, cut, lost, healed))
    expect(recordsAt(state, 2, "orders-0")).toEqual([1, 1])
    expect(idempotentRecordsAppearOnce.broken(state)).toMatchObject({ record: 1, offsets: [0, 1] })
  })

  test("is given up by a producer that does not retry", () => {
    const model = clusterWith({})
    const state = runUntil(model, run(model, model.initial, ...appended, cut, lost, healed))
    expect(recordsAt(state, 2, "orders-0")).toEqual([1])
    expect(canRun(model, state, "Produce", produce[1])).toBe(true)
  })

  test("is recognized by a new leader that has copied it", () => {
    const model = clusterWith({ producer: "idempotent" })
    const replicated = runUntil(model, run(model, model.initial, ...appended), {
      hold: ({ action }) => action === "HandleProduceResponse",
      until: (state) => recordsAt(state, 1, "orders-0")?.length === 1,
    })
    const elect = ["ElectPreferredLeader", { broker: controllerOf(replicated), partition: "orders-0" }] as const
    const moved = runUntil(model, run(model, replicated, cut, lost, elect), { healing: true })
    expect(moved.replicas["1/orders-0"]?.leadership).not.toBeNull()
    expect(recordsAt(moved, 1, "orders-0")).toEqual([1])
    expect(moved.clients.client1?.pipeline.batches).toEqual([])
  })
})

test("a producer that gets OUT_OF_ORDER_SEQUENCE_NUMBER raises its epoch and numbers from 0, once", () => {
  const model = clusterWith({ producer: "idempotent", duplicateSequence: "outOfOrder" })
  const state = runUntil(model, run(model, model.initial, ...appended, cut, lost, healed))
  expect(state.replicas["2/orders-0"]?.log.map((entry) => [entry?.producer?.epoch, entry?.producer?.sequence])).toEqual(
    [
      [0, 0],
      [1, 0],
    ],
  )
  expect(state.clients.client1?.numbering).toEqual({ epoch: 1, partitions: { "orders-0": { epoch: 1, next: 1 } } })
})

describe("a record that was deleted before its producer sends it again", () => {
  /** Two records are written and deleted. The acknowledgement of the second one was lost. */
  function deleted(producerState: string) {
    const model = clusterOf(
      { ...threeReplicas({ producer: "idempotent", producerState, consumer: "idle" }), inFlight: "dropped" },
      { records: 3, cuts: 1, recordDeletions: 1 },
    )
    const one = runUntil(model, run(model, model.initial, produce))
    const cutOff = run(model, one, ["CutLink", { from: "broker1", to: "client1", inFlight: "dropped" }], produce)
    const committed = runUntil(model, cutOff, { hold: ({ action }) => action === "RequestTimesOut" })
    const gone = run(model, committed, ["DeleteRecords", { broker: 1, partition: "orders-0" }])
    return runUntil(model, gone, { healing: true })
  }

  test("is recognized by its number", () => {
    const after = deleted("kept")
    expect(after.replicas["1/orders-0"]).toMatchObject({ logStart: 2, log: [null, null] })
    expect(after.clients.client1).toMatchObject({ pipeline: { batches: [] }, numbering: { epoch: 0 } })
  })

  test("was stored again before KAFKA-7190, because the leader no longer knew its producer", () => {
    const after = deleted("refused")
    expect(after.replicas["1/orders-0"]?.log).toEqual([null, null, expect.objectContaining({ value: 2 })])
    expect(after.clients.client1).toMatchObject({ pipeline: { batches: [] }, numbering: { epoch: 1 } })
  })
})

test("a producer does not retry while the ISR is too small for its record", () => {
  const model = clusterOf(threeReplicas({ producer: "idempotent" }), { records: 1, brokerCrashes: 2 })
  const alone = runUntil(
    model,
    run(model, model.initial, ["CrashBroker", { broker: 2 }], ["CrashBroker", { broker: 3 }]),
  )
  const refused = runUntil(model, run(model, alone, produce))
  expect(refused.clients.client1?.pipeline.batches).toMatchObject([{ value: 1 }])
  expect(recordsAt(refused, 1, "orders-0")).toEqual([])
  const back = runUntil(model, refused, { healing: true })
  expect(recordsAt(back, 1, "orders-0")).toEqual([1])
  expect(back.clients.client1?.pipeline.batches).toEqual([])
})

describe("a record with other acks than those of an idempotent producer", () => {
  const withAcks1 = ["Produce", { client: 1, partition: "orders-0", acks: "1" }] as const
  const model = clusterWith({ producer: "idempotent", extraAcks: ["1"] })

  test("needs kafka.extraAcks", () => {
    const plain = clusterWith({ producer: "idempotent" })
    expect([canRun(plain, plain.initial, ...withAcks1), canRun(model, model.initial, ...withAcks1)]).toEqual([
      false,
      true,
    ])
  })

  test("has no sequence number, and uses up none", () => {
    const first = runUntil(model, run(model, model.initial, withAcks1))
    const { replicas } = runUntil(model, run(model, first, produce))
    expect(replicas["2/orders-0"]?.log.map((entry) => entry?.producer?.sequence)).toEqual([undefined, 0])
  })

  test("is stored twice if its acknowledgement was lost", () => {
    const state = runUntil(model, run(model, model.initial, withAcks1, appended[1], cut, lost, healed))
    expect(recordsAt(state, 2, "orders-0")).toEqual([1, 1])
  })
})
