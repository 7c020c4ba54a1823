import { type EventsOf, simulate, step, violationsOf } from "quorate"
import { describe, expect, test } from "vitest"

type Model = "kraft" | "cluster"
type Events = readonly EventsOf<Model>[]

const consumers = { isolationLevel: "read_committed", offsetReset: "earliest" } as const

/** Broker 1 leads orders-0, and broker 2 is the coordinator. */
const run = (model: Model, events: Events, transactions: object = {}) =>
  simulate(
    { extends: "recommended", model, config: { transactions: { interactive: true, ...consumers, ...transactions } } },
    events,
  )

/** What the client of each event has seen, with `t1` for a record of a transaction. */
const listResults = (...given: Parameters<typeof run>): readonly string[] =>
  run(...given).results.map(({ outcome, error, records }) =>
    [outcome, error ?? [], records.map((one) => (one < 0 ? `t${-one}` : `r${one}`))].flat().join(" "),
  )

describe.each(["kraft", "cluster"] as const)("with %s", (model) => {
  test("a transaction stays open while its partition and its coordinator fail over", () => {
    const faults: Events = ["crash 1", "restart 1", "crash 2", "write"]
    const events: Events = ["begin-transaction", ...faults, "read-committed", "commit-transaction", "read-committed"]
    expect(listResults(model, events).slice(-4)).toEqual(["acknowledged r1", "done", "acknowledged t1", "done t1 r1"])
  })

  test("a successor fences its predecessor, and aborts its transaction", () => {
    const events: Events = ["begin-transaction", "start-producer", "commit-transaction", "begin-transaction 1"]
    expect(listResults(model, [...events, "begin-transaction", "commit-transaction", "read-committed"])).toEqual([
      ...["acknowledged t1", "acknowledged", "failed PRODUCER_FENCED t1", "failed PRODUCER_FENCED"],
      ...["acknowledged t2", "acknowledged t2", "done t2"],
    ])
  })

  test("the transaction of a dead producer times out, but not within a list", () => {
    const events: Events = ["begin-transaction", "write", ["crash-producer", "read-committed"], "read-committed"]
    expect(listResults(model, events).slice(-2)).toEqual(["done", "done r1"])
  })

  test("a request goes to the successor of an isolated coordinator and leader", () => {
    for (const isolate of ["isolate 1", "isolate 2"] as const)
      expect(listResults(model, [isolate, "begin-transaction", "commit-transaction", "read-committed"]).at(-1)).toBe(
        "done t1",
      )
  })
})

test.each<[Events, string]>([
  [["begin-transaction", "abort-transaction"], "acknowledged t1"],
  [["begin-transaction", "abort-transaction", "read-committed"], "done"],
  [["begin-transaction", "send-record", "commit-transaction", "read-committed"], "done t1 t1"],
  [["begin-transaction orders-0 orders-0 orders-0", "commit-transaction", "read"], "done t1 t1 t1"],
  [["begin-transaction", "expire-transaction app", "send-record"], "failed INVALID_PRODUCER_EPOCH t1"],
  [["expire-transactional-id", "begin-transaction"], "failed INVALID_PRODUCER_ID_MAPPING t1"],
  [["begin-transaction", "refuse-record"], "failed MESSAGE_TOO_LARGE t1"],
  [["begin-transaction", "refuse-record", "commit-transaction"], "failed INVALID_TXN_STATE"],
  [["give-up-record", "abort-transaction"], "needless"],
  [["crash 1", "crash 3", "begin-transaction"], "failed NOT_ENOUGH_REPLICAS t1"],
  [["begin-transaction", "crash 1", "crash 3", "commit-transaction"], "failed COORDINATOR_NOT_AVAILABLE t1"],
  [["begin-transaction", "crash 1", "crash 3", "commit-transaction", "restart 1", "read-committed"], "done t1"],
])("the last of %j is %s", (events, expected) => {
  expect(listResults("kraft", events).at(-1)).toBe(expected)
})

test.each<[Events, EventsOf<Model>, string]>([
  [[], "commit-transaction", "producer 1 has no open transaction"],
  [[], "expire-transaction", "app has no open transaction: its state is Empty"],
  [[], "begin-transaction 2", "producer 2 has not started"],
  [[], "start-producer 1", "producer 1 has started before"],
  [[], "repeat-marker", "no marker is in flight"],
  [[], "repeat-request", "producer 1 has no request in flight"],
  [[], "time-out-state-write", "the coordinator waits for no write of app"],
  [[], "rebalance", "the group has no other member"],
  [["begin-transaction"], "begin-transaction", "producer 1 has the open transaction t1"],
  [["begin-transaction"], "expire-transactional-id", "the state of app is Ongoing"],
  [["delete-topic orders", "create-topic orders"], "begin-transaction", "whose topic was created again"],
  [["write"], "delete-records", "no records in a cluster with transactions"],
  [["crash-producer"], "begin-transaction", "producer 1 has crashed"],
])("after %j, %s is impossible", (events, event, reason) => {
  const { outcome, notes } = step(run("kraft", events), event).result
  expect([outcome, notes[0]]).toEqual(["impossible", expect.stringContaining(reason)])
})

test("an argument that the cluster lacks is refused", () => {
  expect(() => run("kraft", ["begin-transaction 3"])).toThrow("expected a producer (1, 2), found 3")
  expect(() => run("kraft", ["expire-transaction pay"])).toThrow("expected a transactional id (app), found pay")
  expect(() => run("kraft", ["poll-input"], { application: "none" })).toThrow("expected transactions.application")
  expect(() => run("kraft", ["read-committed"], { isolationLevel: "read_uncommitted" })).toThrow("isolation.level")
})

test("a new owner waits for the offset of an open transaction", () => {
  const producers = [{ transactionalId: "a" }, { transactionalId: "b" }]
  const events: Events = ["poll-input", "rebalance", "poll-input 2", "commit-transaction", "process-input"]
  expect(listResults("kraft", events, { producers }).slice(2)).toEqual([
    "failed UNSTABLE_OFFSET_COMMIT",
    "acknowledged t1",
    "acknowledged t2",
  ])
})

test("a simulation checks the properties of transactions unasked", () => {
  const listViolated = (refusedRecord?: string): readonly string[] =>
    violationsOf(run("kraft", ["begin-transaction", "refuse-record", "commit-transaction"], { refusedRecord })).map(
      ({ property }) => property,
    )
  expect([listViolated("ignored"), listViolated()]).toEqual([["commits-survive"], []])
})

test("a setup without transactions gets them from an event", () => {
  const config = { kafka: { "isolation.level": "read_committed", "auto.offset.reset": "earliest" } } as const
  const cluster = simulate({ extends: "recommended", model: "kraft", config }, [
    "write",
    "process-input",
    "read-committed",
  ])
  expect(cluster.result.records).toEqual([1, -1])
})

test("another instance takes over the input of one that has died, and its output appears once", () => {
  const producers = [{ transactionalId: "a" }, { transactionalId: "b" }]
  const events: Events = ["process-input", "poll-input", "crash-producer", "process-input", "abort-input"]
  expect(listResults("kraft", [...events, "process-input", "process-input", "read-committed"], { producers })).toEqual([
    ...["acknowledged t1", "acknowledged t2", "done", "acknowledged t3", "acknowledged t4", "acknowledged t5"],
    ...["needless", "done t1 t3 t5"],
  ])
})
