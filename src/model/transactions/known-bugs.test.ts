import { describe, expect, it } from "vitest"
import { TransactionRun } from "../../../test/helpers/clusters/transactions.ts"

const both = ["orders-0", "orders-1"]
const older = { protocol: "KIP-98" }

describe("a decision that a second new coordinator lacks", () => {
  const toFirstChange = (rules = {}) =>
    new TransactionRun(rules)
      .begin(1, both)
      .until("HandleEndTxn")
      .do("HandleEndTxn")
      .do("CrashProducer")
      .do("ChangeCoordinator", { lost: 0 })

  it("tears the transaction apart", () => {
    const run = toFirstChange().do("LoadCoordinator").do("AppendMarker").do("ChangeCoordinator", { lost: 1 })
    run.settle().do("AbortAbandonedTransaction").settle()
    expect(both.map((partition) => run.log(partition))).toEqual([
      ["t1", "commit", "abort"],
      ["t1", "abort"],
    ])
  })

  it("is not acted on with `load: committed`", () => {
    const run = toFirstChange({ load: "committed" })
    expect(run.can("LoadCoordinator")).toBe(false)
    expect(run.settle().log("orders-1")).toEqual(["t1", "commit"])
  })
})

describe("an added partition that a second new coordinator lacks", () => {
  it("gets no marker, although the commit succeeds", () => {
    const run = new TransactionRun().begin(1, both).until("AcknowledgeAppend").do("AcknowledgeAppend")
    run.settle("CommitStateRecord").do("ChangeCoordinator", { lost: 0 }).until("HandleEndTxn", "CommitStateRecord")
    run.do("ChangeCoordinator", { lost: 1 }).settle()
    expect(run.state.history.begun[1]).toMatchObject({ called: "commit", hasSucceeded: true })
    expect(both.map((partition) => run.log(partition))).toEqual([["t1", "commit"], ["t1"]])
  })
})

describe("a producer of KIP-890 that a successor of KIP-98 has fenced", () => {
  const afterItsAbort = (rules = {}) =>
    new TransactionRun({ producers: [{}, older], ...rules })
      .do("StartProducer")
      .settle()
      .begin(2, ["orders-0"], "abort")
      .settle()
      .begin(1)
      .settle()

  it("gets its successor's epoch, and its next record is dropped as a duplicate", () => {
    const run = afterItsAbort().begin(1, both).settle()
    expect(run.state.history.begun[3]).toMatchObject({ called: "commit", hasSucceeded: true })
    expect(run.log("orders-0")).not.toContain("t3")
    expect(run.log("orders-1")).toEqual(["t3", "commit"])
  })

  it("stays fenced with `endTxnRetry: ownRaise`", () => {
    expect(afterItsAbort({ endTxnRetry: "ownRaise" }).state.history.producerErrors[1]).toBe("PRODUCER_FENCED")
  })
})

describe("a fenced producer that asks for its next epoch", () => {
  it.each([
    ["uncheckedWhileOngoing", "abort"],
    ["checked", "commit"],
  ])("with `ownRaise: %s` makes its successor's transaction end in %s", (ownRaise, result) => {
    const run = new TransactionRun({ producers: [older, {}], ownRaise }).do("StartProducer").settle()
    run.begin(2).settle("HandleEndTxn").begin(1).do("RefuseRecord").settle("HandleEndTxn").settle()
    expect(run.log()).toEqual(["t1", result])
  })
})

describe("a late copy of a request, while the next transaction is open", () => {
  /** The second transaction is to be aborted. */
  const logAfter = (action: string, rules: Record<string, unknown>) =>
    new TransactionRun(rules)
      .begin(1)
      .until(action)
      .do(action === "AppendMarker" ? "RepeatMarker" : "RepeatRequest")
      .settle("late1")
      .begin(1, ["orders-0"], "abort")
      .settle("late1", "HandleEndTxn")
      .settle("producer1")
      .settle()
      .log()

  it.each(["HandleEndTxn", "AppendMarker"])("commits that transaction with KIP-98: %s", (action) => {
    expect(logAfter(action, { producers: [older] }).slice(0, 4)).toEqual(["t1", "commit", "t2", "commit"])
  })

  it.each([
    ["HandleEndTxn", {}],
    ["AppendMarker", {}],
    ["HandleEndTxn", { producers: [older], epochAfterTransaction: "raised" }],
    ["AppendMarker", { producers: [older], repeatedMarker: "recognised" }],
  ])("does nothing: %s with %j", (action, rules) => {
    expect(logAfter(action, rules)).toEqual(["t1", "commit", "t2", "abort"])
  })
})

describe("a verification entry that a fenced producer has left", () => {
  it.each([
    ["ofFirstRequest", ["abort", "t2"]],
    ["ofHighestEpoch", ["abort"]],
  ])("with `verifiedProtocol: %s` gives a successor of KIP-98 the log %j", (verifiedProtocol, log) => {
    const run = new TransactionRun({ producers: [{}, older], verifiedProtocol }).do("StartProducer").settle()
    run.begin(1).settle().begin(2).until("AppendVerifiedRecord").do("GiveUpRecord", { producer: 2 })
    expect(run.settle("late1").settle().log()).toEqual(log)
  })
})

describe("a late duplicate of a record, between two transactions of KIP-98", () => {
  it.each([
    ["ofAnyBatch", "OUT_OF_ORDER_SEQUENCE_NUMBER"],
    ["ofNewBatches", undefined],
  ])("with `verifiedSequence: %s` gives the next record the error %s", (verifiedSequence, error) => {
    const run = new TransactionRun({ producers: [older], verifiedSequence }).begin(1).until("ReceiveRecord")
    run.do("RepeatRequest").settle("late1").settle().begin(1).settle()
    expect(run.state.history.producerErrors[1]).toBe(error)
  })
})
