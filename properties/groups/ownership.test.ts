import { expect, test } from "vitest"
import { latestGroup } from "../../src/model/groups/state.ts"
import { GroupRun } from "../../test/helpers/model/group-run.ts"

const property = "one-holder-per-epoch"
const at = { broker: 0 }
const budgets = { consumerStarts: 2, coordinatorChanges: 1 }
const handle = (run: GroupRun, consumer: string): GroupRun => run.step("HandleGroupRequest", { consumer, ...at })
const replicate = (run: GroupRun): GroupRun => run.step("ReplicateGroupRecord", {})

test.each([0, 1, 2])("a recreated group may reuse an epoch, with %i records committed before a move", (committed) => {
  const consumers = { a: { protocol: "consumer" }, b: { starts: "later" } }
  const run = new GroupRun({ consumers, budgets }, "log", "requests")
  run.step("CloseConsumer", "a").settle().step("StartConsumer", "b")
  handle(handle(run, "b"), "b").step("EndInitialDelay", { timer: "initialDelay", ...at })
  handle(run, "b")
  for (let count = 0; count < committed; count += 1) replicate(run)
  run.step("MoveGroupCoordinator", { lost: 0 }).step("StartConsumer", "a").step("LoadGroups", at)
  handle(handle(run, "b"), "a")
  expect(latestGroup(run.world, run.state)?.group?.members[0]).toMatchObject({ memberId: "b.1", epoch: 2 })
  expect(run.settle().shows(property)).toBe(false)
})

const mutant = (grain: string): GroupRun =>
  new GroupRun(
    { consumers: { a: { autoCommit: false }, b: { starts: "later" } }, group: { generation: "kept", grain }, budgets },
    "log",
  )

test("a record is checked even if its coordinator never responds", () => {
  const run = mutant("log").step("StartConsumer", "b").step("MoveGroupCoordinator", { lost: 0 })
  expect(run.shows(property)).toBe(false)
  expect(replicate(run).shows(property)).toBe(true)
})

test("with replicas, the earlier holders come from the log", () => {
  const run = mutant("replicas").forge(({ history }) => {
    history.holders = {}
  })
  expect(run.step("StartConsumer", "b").settle().shows(property)).toBe(true)
})
