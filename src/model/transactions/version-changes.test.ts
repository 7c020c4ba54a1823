import { describe, expect, it } from "vitest"
import { TransactionRun } from "../../../test/helpers/clusters/transactions.ts"
import { transactionLog } from "./entries.ts"

const start = (rules = {}) => new TransactionRun(rules, { transactionVersionChanges: 2 })
const change = (run: TransactionRun, version: number, ...held: string[]) =>
  run.do("ChangeTransactionVersion", { version }).settle("CommitBeforeFlush", ...held)
const commit = (run: TransactionRun, ...held: string[]) => run.begin(1).settle("CommitBeforeFlush", ...held)
const errorOf = (run: TransactionRun, producer = 1) => run.state.history.producerErrors[producer]

describe("a running producer", () => {
  it("ends one more transaction with KIP-98 after an upgrade, and then requests its next epoch", () => {
    const run = commit(commit(change(start({ version: "KIP-98" }), 2)))
    expect(run.log(transactionLog).slice(1)).toEqual([
      ...["Ongoing 0", "PrepareCommit 0", "CompleteCommit 0", "Empty 1"],
      ...["Ongoing 1", "PrepareCommit 2", "CompleteCommit 2"],
    ])
  })

  it("ends one more transaction with KIP-890 after a downgrade, and keeps that epoch", () => {
    const run = commit(commit(change(start(), 1)))
    expect(run.log(transactionLog).slice(1)).toEqual([
      ...["Ongoing 0", "PrepareCommit 1", "CompleteCommit 1"],
      ...["Ongoing 1", "PrepareCommit 1", "CompleteCommit 1"],
    ])
  })

  it("keeps its protocol until it has heard of the change", () => {
    const held = "LearnTransactionVersion"
    expect(commit(commit(change(start(), 1, held), held), held).stored()?.protocol).toBe("KIP-890")
  })

  it("keeps KIP-98 if its client knows no other", () => {
    const run = change(start({ version: "KIP-98", producers: [{ protocol: "KIP-98" }] }), 2)
    expect(commit(commit(run)).stored()).toMatchObject({ protocol: "KIP-98", producerEpoch: 0 })
  })
})

it("a new producer starts with the protocol of the finalized version", () => {
  const run = change(start({ version: "KIP-98" }), 2)
    .do("StartProducer")
    .settle()
    .begin(2)
    .settle()
  expect(run.stored()).toMatchObject({ protocol: "KIP-890", producerEpoch: 2 })
})

it.each([
  [[], "KIP-98"],
  [["ApplyTransactionVersion"], "KIP-890"],
])("the coordinator's own abort follows the version that it knows: with %j held it uses %s", (held, protocol) => {
  const run = change(start().begin(1).until("HandleEndTxn"), 1, "HandleEndTxn", ...held)
  expect(run.do("TimeOutTransaction").stored()).toMatchObject({ status: "PrepareAbort", protocol })
})

it.each([
  ["anyRaise", 2],
  ["ownRaise", undefined],
])(
  "after a downgrade and a timeout in the last epoch, `endTxnRetry: %s` gives the producer epoch %s",
  (endTxnRetry, epoch) => {
    const run = commit(start({ maxEpoch: 2, endTxnRetry }))
      .begin(1, ["orders-0"], "abort")
      .until("HandleEndTxn")
    change(run, 1, "HandleEndTxn").do("TimeOutTransaction").settle()
    expect(run.state.producers[1]?.identity?.producerEpoch).toBe(epoch)
  },
)

it("a release before 4.0 has no version to change", () => {
  expect(start({ version: "KIP-98", versionFeature: "absent" }).can("ChangeTransactionVersion")).toBe(false)
})

describe("at transaction.version 0", () => {
  const downgraded = (rules = {}) => change(start(rules).begin(1).until("HandleEndTxn"), 0, "HandleEndTxn").settle()

  it("a commit of KIP-890 fails, and the transaction times out only after the next load", () => {
    const run = downgraded()
    expect([errorOf(run), run.can("AbortAbandonedTransaction")]).toEqual(["UNSUPPORTED_VERSION", false])
    run.do("ChangeCoordinator").settle().do("AbortAbandonedTransaction").settle()
    expect(run.log()).toEqual(["t1", "abort"])
  })

  it("it succeeds with `recordAtVersionZero: flexible`", () => {
    expect(downgraded({ recordAtVersionZero: "flexible" }).log()).toEqual(["t1", "commit"])
  })

  it("no successor can start with an id whose last transaction has used KIP-890", () => {
    const run = change(commit(start()), 0).do("StartProducer").settle()
    expect(errorOf(run, 2)).toBe("UNSUPPORTED_VERSION")
  })

  it("a record lacks the previous producer id", () => {
    const rotate = (version: number) => {
      const run = change(start({ maxEpoch: 2, producers: [{}, {}, {}] }), version)
      return run.do("StartProducer").settle().do("StartProducer").settle().stored()
    }
    expect([rotate(0), rotate(1)]).toMatchObject([{ previousId: null }, { previousId: 1 }])
  })
})

describe("a commit before the records are sent", () => {
  it("sends them with KIP-98 after a downgrade, and neither they nor the abort find a transaction", () => {
    const run = change(start(), 1).begin(1).do("CommitBeforeFlush").settle()
    expect([run.state.producers[1]?.status, errorOf(run), run.log()]).toEqual(["failed", "INVALID_TXN_STATE", []])
  })

  it("sends them with KIP-890 after an upgrade, and commits with KIP-98", () => {
    const run = change(start({ version: "KIP-98" }), 2)
      .begin(1)
      .do("CommitBeforeFlush")
      .until("ReceiveRecord")
    expect(run.state.calls.producer1?.request).toMatchObject({ kind: "Produce", protocol: "KIP-890" })
    expect(run.settle().log(transactionLog).slice(-2)).toEqual(["CompleteCommit 0", "Empty 1"])
  })

  it("changes no protocol with `protocolSwitch: afterRecords`", () => {
    expect(
      change(start({ protocolSwitch: "afterRecords" }), 1)
        .begin(1)
        .can("CommitBeforeFlush"),
    ).toBe(false)
  })
})
