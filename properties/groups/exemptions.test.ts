import { expect, test } from "vitest"
import { createShard, execute } from "../../src/model/groups/actions/runtime.ts"
import { loseAll, sendCommit } from "../../src/model/groups/consumer/positions.ts"
import { changeConsumer } from "../../src/model/groups/consumer/process.ts"
import type { GroupError } from "../../src/model/groups/coordinator/requests.ts"
import { noteProcessed } from "../../src/model/groups/history.ts"
import { groupAt } from "../../src/model/groups/state.ts"
import { GroupRun } from "../../test/helpers/model/group-run.ts"

const reason = "consumers-fail-for-a-reason"
const later = { starts: "later" }
const cooperative = { assignors: ["cooperative-sticky"] }
const modernStatic = { protocol: "consumer", instanceId: "s" }

/** The coordinator responds to a consumer's request with this error, whatever the group is like. */
const refuse = (run: GroupRun, name: string, error: GroupError): GroupRun =>
  run
    .forge((draft, setup) => {
      const connection = draft.connections[name]
      for (const call of connection?.calls ?? []) call.response = "held"
      createShard(setup, draft, 0).send({ to: `${name}.${connection?.number}`, error })
    })
    .settle()

test.each([
  ["assignors", { consumers: { a: { assignors: ["range"] }, b: cooperative } }],
  ["group-size", { group: { maxSize: 1 } }],
  ["its-instance-id", { consumers: { a: { instanceId: "s" }, b: { instanceId: "s" } } }],
  ["its-instance-id", { consumers: { a: modernStatic, b: modernStatic } }],
])("a failure on %s is allowed, and reported", (cause, config) => {
  const run = new GroupRun(config)
  expect([run.shows(reason), run.shows(`a-consumer-fails-on-${cause}`)]).toEqual([false, true])
})

test("a classic group above its limit may refuse an upgrade with GROUP_ID_NOT_FOUND", () => {
  const consumers = { a: {}, b: {}, c: later, d: { ...later, protocol: "consumer" } }
  const budgets = { consumerStarts: 2, partitionsAdded: 1 }
  const run = new GroupRun({ group: { maxSize: 2 }, consumers, budgets }, "heartbeats")
  // While a rebalance is prepared, only the members that have joined count.
  run.step("AddPartition", { topic: "orders" }).step("StartConsumer", "c")
  run.step("StartConsumer", "d").step("SendGroupHeartbeat", "d")
  expect([run.state.history.expectedErrors, run.shows(reason)]).toEqual([["GROUP_ID_NOT_FOUND"], false])
})

test.each<[GroupError, string, object]>([
  ["GROUP_MAX_SIZE_REACHED", "without a limit", {}],
  ["GROUP_MAX_SIZE_REACHED", "below the limit", { group: { maxSize: 2 } }],
  ["GROUP_ID_NOT_FOUND", "at the limit", { group: { maxSize: 1 } }],
  [
    "INCONSISTENT_GROUP_PROTOCOL",
    "if the consumer with other assignors is no member",
    { consumers: { a: {}, b: later, c: { ...later, assignors: ["sticky"] } } },
  ],
  [
    "UNKNOWN_SERVER_ERROR",
    "after an allowed failure",
    { group: { maxSize: 1 }, consumers: { a: {}, b: later, c: {} } },
  ],
])("%s is a violation %s", (error, _, config) => {
  const run = new GroupRun({ consumers: { a: {}, b: later }, ...config }, "requests", "answers").step(
    "StartConsumer",
    "b",
  )
  expect(refuse(run, "b", error).shows(reason)).toBe(true)
})

test.each(["FENCED_INSTANCE_ID", "UNRELEASED_INSTANCE_ID"] as const)(
  "an earlier restart is no cause of %s",
  (error) => {
    const run = new GroupRun({ consumers: { a: modernStatic }, budgets: { earlyHeartbeats: 1 } }, "requests", "answers")
    run.step("CloseConsumer", "a").settle().step("StartConsumer", "a").settle().step("SendEarlyHeartbeat", "a")
    expect(refuse(run, "a", error).shows(reason)).toBe(true)
  },
)

const expiry = { consumer: "b", timer: "session", broker: 0 }

test.each(["PauseConsumer", "CrashConsumer", "CloseConsumer"])("%s exempts only its own consumer", (fault) => {
  const consumers = { a: {}, b: { instanceId: "s" } }
  const run = new GroupRun({ consumers, budgets: { consumerPauses: 1 } })
    .step(fault, "b")
    .step("ExpireMember", expiry)
    .settle()
  const violations = (): boolean[] => [run.shows("members-are-kept"), run.shows("no-needless-wait")]
  expect(violations()).toEqual([false, false])
  run.forge((draft, setup) =>
    changeConsumer(setup, draft, "a", (it) => {
      loseAll(it)
      Object.assign(it.own, { memberId: "", phase: "unjoined", rejoinNeeded: true })
    }),
  )
  run.settle()
  expect(violations()).toEqual([true, true])
})

test("a timed-out consumer is exempt only until its join arrives", () => {
  const run = new GroupRun(
    { consumers: { b: { instanceId: "s" } }, budgets: { consumerPauses: 1, partitionsAdded: 1, records: 0 } },
    "requests",
  )
  run.step("AddPartition", { topic: "orders" }).step("PauseConsumer", "b").step("ExpireMember", expiry)
  expect(run.state.history.evicted).toEqual(["b"])
  expect(run.step("HandleGroupRequest", { consumer: "b", broker: 0 }).state.history.evicted).toEqual([])
})

const partition = "orders-0"
const earliest = { offsetReset: "earliest" }

test("a crash exempts only the records that were not committed", () => {
  const run = new GroupRun({ consumers: { a: earliest, b: earliest }, budgets: { records: 2 } })
  run.step("AppendRecord", { partition }).step("PollRecord", { consumer: "a", partition }).step("ProcessRecord", "a")
  run.step("CrashConsumer", "a").step("AppendRecord", { partition }).settle()
  expect([run.shows("a-record-is-processed-again"), run.shows("clean-handover")]).toEqual([true, false])
  expect(run.forge((draft) => noteProcessed(draft, "b", { partition, offset: 1 })).shows("clean-handover")).toBe(true)
})

test("a lower commit replaces one whose response is on its way, but no later one", () => {
  const run = new GroupRun({ consumers: { a: earliest } }, "requests", "answers")
    .step("AppendRecord", { partition })
    .settle()
  const commit = (): GroupRun =>
    run
      .forge((draft, setup) => changeConsumer(setup, draft, "a", (it) => sendCommit(it, [partition])))
      .step("HandleGroupRequest", { consumer: "a", broker: 0 })
  const offsets = { [partition]: 0 }
  commit().forge((draft, setup) =>
    execute(setup, draft, 0, { kind: "OffsetCommit", memberId: "a.1", instanceId: null, generation: 1, offsets }, "a", {
      connectionId: "",
    }),
  )
  run.settle()
  expect([run.shows("a-group-offset-falls"), run.shows("acknowledged-offsets-survive")]).toEqual([true, false])
  commit()
    .settle()
    .forge((draft) => Object.assign(groupAt(draft, 0).offsets, offsets))
  expect(run.shows("acknowledged-offsets-survive")).toBe(true)
})

test("before the covering commit, each repeat of a record needs its own crash", () => {
  const read = (run: GroupRun): GroupRun =>
    run.step("PollRecord", { consumer: "a", partition }).step("ProcessRecord", "a")
  const readAfterCrash = (run: GroupRun): GroupRun => read(run.step("CrashConsumer", "a").step("StartConsumer", "a"))
  const run = new GroupRun({
    consumers: { a: { ...earliest, instanceId: "s" } },
    budgets: { consumerCrashes: 2, consumerStarts: 2 },
  })
  readAfterCrash(readAfterCrash(read(run.step("AppendRecord", { partition }))))
  expect([run.shows("a-record-is-processed-again"), run.shows("clean-handover")]).toEqual([true, false])
  expect(run.state.history.unsavedOffsets).toEqual({ [partition]: 1 })
  expect(run.forge((draft) => noteProcessed(draft, "a", { partition, offset: 0 })).shows("clean-handover")).toBe(true)
})
