import { describe, expect, it } from "vitest"
import { TransactionRun } from "../../../../test/helpers/clusters/transactions.ts"
import { offsetsLog } from "../entries.ts"
import { committedOffset, hasPendingOffset } from "../offsets/offsets-log.ts"

const producers = [{ transactionalId: "a" }, { transactionalId: "b" }]
const start = (application: string, rules = {}) =>
  new TransactionRun({ producers, application, ...rules }).do("FetchOffset")

const entries = (run: TransactionRun) => run.state.logs[offsetsLog]?.entries ?? []
const committed = (run: TransactionRun) => committedOffset(entries(run))?.offset
const inputsOf = (run: TransactionRun) =>
  Object.values(run.state.history.begun).map(({ writes: [first], called }) => [
    first?.payload.kind === "record" && first.payload.input,
    called,
  ])
const moved = (run: TransactionRun) =>
  run.do("MoveInputPartition").do("CommitEntry", { partition: offsetsLog }).do("LearnAssignment", { member: 2 })

it("has no group without an application", () => {
  const { state, model } = new TransactionRun()
  expect([state.members, state.logs[offsetsLog]]).toEqual([{}, undefined])
  expect(model.actions.map(({ name }) => name)).not.toContain("MoveInputPartition")
})

describe("an offset in a transaction", () => {
  it.each(["KIP-890", "KIP-98"])("is committed with the output, with %s", (version) => {
    const run = start("exactly-once", { version }).settle()
    expect([run.log(), run.log(offsetsLog)]).toEqual([0, 1].map(() => ["t1", "commit", "t2", "commit"]))
    expect(committed(run)).toBe(2)
  })

  it("is pending until its marker, and the next owner waits for that", () => {
    const run = moved(start("exactly-once").until("HandleEndTxn"))
    expect([hasPendingOffset(entries(run)), committed(run), run.can("FetchOffset")]).toEqual([true, undefined, false])
    expect(run.settle("PollInput").state.members[2]?.position).toBe(1)
  })

  it("is refused from a removed member, which aborts and drops its partition", () => {
    const run = start("exactly-once").do("MoveInputPartition").do("PollInput").settle("PollInput")
    expect(run.state.history.producerErrors[1]).toBe("UNKNOWN_MEMBER_ID")
    expect([run.log(), committed(run)]).toEqual([["t1", "abort"], undefined])
    expect(run.state.members[1]).toMatchObject({ isOwner: false, position: null })
  })

  it("is appended twice if it is sent twice, because it has no sequence number", () => {
    const run = start("exactly-once", { inputs: 1 }).until("AcknowledgeAppend").do("AcknowledgeAppend")
    run.do("RepeatRequest").settle("late1", "HandleEndTxn").settle("HandleEndTxn")
    expect(run.log(offsetsLog)).toEqual(["t1", "t1"])
  })

  it("ends a producer that has been fenced", () => {
    const run = start("exactly-once").until("AcknowledgeAppend").do("AcknowledgeAppend")
    run.do("TimeOutTransaction").settle("producer1").settle()
    expect(run.state.producers[1]?.status).toBe("failed")
    expect(committed(run.do("ReplaceOwner").settle())).toBe(2)
  })
})

it.each([
  ["rewinds", [0, 1]],
  ["readsOn", [1]],
])("an application that %s after an abort commits the inputs %j", (afterAbort, inputs) => {
  const run = start("exactly-once", { afterAbort }).do("PollInputAndAbort").settle()
  expect(inputsOf(run)).toEqual([[0, "abort"], ...inputs.map((input) => [input, "commit"])])
  expect(committed(run)).toBe(2)
})

describe("a rebalance", () => {
  it("is handed out only once it is committed", () => {
    const run = start("commits-offsets").do("MoveInputPartition")
    expect(run.can("LearnAssignment")).toBe(false)
    expect(run.do("CommitEntry").can("LearnAssignment", { member: 2 })).toBe(true)
  })

  it("lets the former owner process an input again, but not commit it", () => {
    const run = moved(start("commits-offsets", { inputs: 1 }))
      .do("PollInput", { member: 1 })
      .settle()
    expect(run.state.history.group).toMatchObject({ processed: { 0: 2 }, failed: { member: 1 } })
    expect(run.log(offsetsLog)).toEqual(["assignment", "offset"])
  })

  it("refuses a commit from an earlier generation of the present owner", () => {
    const run = start("commits-offsets").until("HandleOffsetCommit").do("MoveInputPartition").do("MoveInputPartition")
    expect(committed(run.do("HandleOffsetCommit"))).toBeUndefined()
    expect(committed(run.settle())).toBe(2)
  })

  it("follows without a budget if a member has given up for a rebalance that is then lost", () => {
    const run = start("commits-offsets").until("HandleOffsetCommit").do("MoveInputPartition")
    expect(run.do("HandleOffsetCommit").can("ReplaceOwner")).toBe(false)
    run.do("ChangeLeader", { partition: offsetsLog, lost: 1 }).do("ReplaceOwner", { member: 1 }).settle()
    expect(committed(run)).toBe(2)
  })
})

describe("a commit outside transactions", () => {
  const waiting = (rules = {}) => start("commits-offsets", rules).until("HandleOffsetCommit").do("HandleOffsetCommit")

  it("is in force although it has timed out", () => {
    const run = waiting().do("TimeOutOffsetCommit").settle("PollInput")
    expect([run.state.history.group.failed?.offset, committed(run)]).toEqual([1, 1])
  })

  it("lowers the offset if it is late", () => {
    const run = start("commits-offsets").until("HandleOffsetCommit").do("RepeatRequest")
    expect([committed(run.settle("late1")), committed(run.settle())]).toEqual([2, 1])
  })

  it.each([
    ["refused", false],
    ["answeredAsFollower", true],
  ])("that a new coordinator lacks is %s", (waitingCommits, hasResponse) => {
    const run = waiting({ waitingCommits }).do("ChangeLeader", { partition: offsetsLog, lost: 1 })
    expect(run.do("MoveInputPartition").do("CommitEntry").can("AnswerAsFollower")).toBe(hasResponse)
  })

  it.each([
    ["inPoll", false],
    ["anyTime", true],
  ])("is automatic before the input is processed, with `autoCommit: %s`: %s", (autoCommit, isEarly) => {
    const run = start("auto-commit", { autoCommit }).do("PollInput")
    expect([run.can("AutoCommit"), run.do("ProcessInput").can("AutoCommit")]).toEqual([isEarly, true])
  })
})

it("a group without an offset starts after the inputs with `offsetReset: latest`", () => {
  const run = start("commits-offsets", { offsetReset: "latest" })
  expect([run.state.members[1]?.position, run.can("PollInput")]).toEqual([2, false])
})
