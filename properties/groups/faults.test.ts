import { expect, test } from "vitest"
import { isTimeoutExplained } from "../../src/model/groups/causes.ts"
import { loseAll } from "../../src/model/groups/consumer/positions.ts"
import { changeConsumer } from "../../src/model/groups/consumer/process.ts"
import { noteProcessed } from "../../src/model/groups/history.ts"
import { GroupRun } from "../../test/helpers/model/group-run.ts"

const properties = ["members-are-kept", "no-needless-wait", "clean-handover"]
const violated = (run: GroupRun): string[] => properties.filter((name) => run.shows(name))

const eager = { offsetReset: "earliest" }
const modern = { ...eager, protocol: "consumer" }
const cooperative = { ...eager, assignors: ["cooperative-sticky"], commitOnRevoke: true }
const budgets = {
  records: 3,
  consumerPauses: 1,
  slowPolls: 1,
  disconnects: 2,
  lateRequests: 1,
  coordinatorChanges: 1,
  partitionsAdded: 2,
}
const partition = "orders-0"
const arrival = { consumer: "a", broker: 0 }

const alone = (a: object, ...slow: string[]): GroupRun => new GroupRun({ consumers: { a }, budgets }, ...slow)
const grow = (run: GroupRun): GroupRun => run.step("AddPartition", { topic: "orders" })
const poll = (run: GroupRun): GroupRun =>
  run.step("AppendRecord", { partition }).step("PollRecord", { consumer: "a", partition })
const read = (run: GroupRun): GroupRun => poll(run).step("ProcessRecord", "a")
const expire = (run: GroupRun): GroupRun =>
  run.step("PauseConsumer", "a").step("ExpireMember", { ...arrival, timer: "session" })
const move = (run: GroupRun): GroupRun => run.step("MoveGroupCoordinator", { lost: 0 })
const loseTwo = (run: GroupRun): GroupRun =>
  grow(grow(run)).step("DisconnectConsumer", "a").step("DisconnectConsumer", "a")

/** A consumer drops its partitions and its id for no reason. */
const forget = (run: GroupRun): GroupRun =>
  run.forge((draft, setup) =>
    changeConsumer(setup, draft, "a", (it) => {
      loseAll(it)
      Object.assign(it.own, { memberId: "", phase: "unjoined", epoch: -1, applied: null, rejoinNeeded: true })
    }),
  )

test.each<[string, () => GroupRun]>([
  ["a session timeout", () => expire(read(alone(cooperative)))],
  ["a slow poll", () => poll(alone(modern)).step("ExceedPollInterval", "a")],
  [
    "a lost leave request",
    () => poll(alone(eager, "requests")).step("ExceedPollInterval", "a").step("DisconnectConsumer", "a"),
  ],
  ["a second lost epoch", () => loseTwo(alone(modern, "answers"))],
  ["an unwritten generation", () => move(grow(alone({ ...cooperative, autoCommit: false }, "answers")))],
  [
    "an unwritten removal",
    () => poll(alone(eager, "log")).step("ExceedPollInterval", "a").step("MoveGroupCoordinator", { lost: 1 }),
  ],
  [
    "a late commit",
    () => {
      const run = read(alone({ ...eager, autoCommit: false }, "requests")).step("AbandonGroupRequest", "a")
      read(run.step("HandleGroupRequest", arrival)).step("HandleGroupRequest", arrival)
      return grow(run.step("HandleLateGroupRequest", arrival))
    },
  ],
])("%s explains its own harm, and hides no later violation", (_, fault) => {
  const run = fault().settle().step("AppendRecord", { partition }).settle()
  expect(violated(run)).toEqual([])
  run.forge((draft) => noteProcessed(draft, "a", { partition, offset: (draft.ends[partition] ?? 0) - 1 }))
  expect(violated(forget(run).settle())).toEqual(properties)
})

test.each<[string, () => GroupRun]>([
  ["a pause without a timeout", () => alone(eager).step("PauseConsumer", "a")],
  ["one lost epoch", () => grow(alone(modern, "answers")).step("DisconnectConsumer", "a")],
  ["a coordinator change in a stable group", () => move(alone(eager))],
])("%s exempts nobody", (_, fault) => {
  expect(violated(forget(fault()))).toEqual(["members-are-kept"])
})

test("a removed member that a new coordinator restores is no longer exempt", () => {
  const run = move(expire(new GroupRun({ budgets }, "heartbeats")))
  expect(run.state.history).toMatchObject({ evicted: ["a"], displaced: ["a"] })
  expect(run.settle().state.history).toMatchObject({ evicted: [], displaced: [] })
})

test("a full group explains no timeout of a later rebalance", () => {
  const group = { maxSize: 2, lastPendingId: "unnoticed" }
  const run = new GroupRun({ group, consumers: { a: {}, b: {}, c: {} }, budgets: { ...budgets, records: 0 } }, "polls")
  expect([run.shows("a-consumer-fails-on-group-size"), violated(run)]).toEqual([true, []])
  run.step("CloseConsumer", "b").step("StartConsumer", "c").step("Rebalance", "c").step("Rebalance", "a")
  expect(violated(run.settle())).toEqual(["no-needless-wait"])
})

test.each([
  ["skipped", ["no-needless-wait"]],
  ["sent", []],
])("a fenced consumer closes, and its leave heartbeat is %s", (fencedLeave, expected) => {
  const config = { group: { fencedLeave }, consumers: { a: modern }, budgets: { ...budgets, records: 0 } }
  const run = loseTwo(new GroupRun(config, "answers", "callbacks")).step("CloseConsumer", "a")
  expect(violated(run.step("ReceiveGroupAnswer", "a").settle())).toEqual(expected)
})

test.each([
  ["admitted", true],
  ["refused", false],
])("a static member that has missed a rebalance is %s with its old partitions", (absentMember, isViolated) => {
  const consumers = {
    a: { ...cooperative, autoCommit: false, instanceId: "s" },
    b: { ...cooperative, starts: "later" },
  }
  const run = new GroupRun({ group: { absentMember }, consumers, budgets }, "polls", "heartbeats")
  run.step("StartConsumer", "b").step("Rebalance", "b").step("Rebalance", "b").step("SendGroupHeartbeat", "a")
  run.step("PauseConsumer", "a").step("TimeOutRebalance", { timer: "join", broker: 0 }).step("Rebalance", "b")
  run.step("ResumeConsumer", "a").step("Rebalance", "a").settle()
  expect([run.shows("only-holders-commit"), run.shows("groups-settle"), violated(run)]).toEqual([isViolated, false, []])
})

test("a record that could not be committed may repeat only until it is committed", () => {
  const run = expire(read(alone({ ...cooperative, autoCommit: false }, "requests"))).settle()
  expect([run.shows("a-record-is-processed-again"), violated(run)]).toEqual([true, []])
  expect(violated(run.forge((draft) => noteProcessed(draft, "a", { partition, offset: 0 })))).toEqual([
    "clean-handover",
  ])
})

test("a deposed coordinator may time out an abandoned member id, but not a consumer that still talks to it", () => {
  alone(eager).forge((draft, setup) => {
    const deposed = { ...setup, log: { ...setup.log, isLatest: (): boolean => false } }
    const timers = [["a.9"], [draft.consumers.a?.memberId ?? ""], []]
    expect(timers.map((ids) => isTimeoutExplained(deposed, draft, 0, ids))).toEqual([true, false, false])
  })
})
