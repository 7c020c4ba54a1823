import { describe, expect, it } from "vitest"
import { TransactionRun } from "../../../../test/helpers/clusters/transactions.ts"

const both = ["orders-0", "orders-1"]
const older = (rules = {}) => new TransactionRun({ version: "KIP-98", ...rules })
const sent = (run: TransactionRun) => run.state.calls.producer1?.request.kind
const own = (run: TransactionRun) => run.state.producers[1]

describe("a producer", () => {
  it("with KIP-98 adds a partition first, and keeps its epoch and sequence numbers", () => {
    const run = older().begin(1)
    expect(sent(run)).toBe("AddPartitionsToTxn")
    expect(own(run.settle())).toMatchObject({ identity: { producerEpoch: 0 }, sequences: { "orders-0": 1 } })
  })

  it("with KIP-890 only sends the record, and starts each transaction in a new epoch", () => {
    const run = new TransactionRun().begin(1)
    expect(sent(run)).toBe("Produce")
    expect(own(run.settle())?.identity?.producerEpoch).toBe(1)
    expect(own(run)?.sequences).toEqual({})
  })
})

describe("a record that the producer refuses", () => {
  const logsAfterSecond = (rules = {}) => {
    const run = new TransactionRun(rules).begin(1, both).until("AcknowledgeAppend").do("AcknowledgeAppend")
    run.do("RefuseRecord").settle()
    return both.map((partition) => run.log(partition))
  }

  it("forbids the commit, except in older releases", () => {
    expect(logsAfterSecond()).toEqual([["t1", "abort"], []])
    expect(logsAfterSecond({ refusedRecord: "ignored" })).toEqual([["t1", "commit"], []])
  })

  it("needs no EndTxn if it is the first", () => {
    expect(own(new TransactionRun().begin(1).do("RefuseRecord"))?.status).toBe("ready")
    expect(sent(older().begin(1).do("RefuseRecord"))).toBe("InitProducerId")
    expect(own(older({ epochAfterFailure: "kept" }).begin(1).do("RefuseRecord"))?.status).toBe("ready")
  })

  it("has never left the producer", () => {
    expect(new TransactionRun().begin(1).do("RepeatRequest").can("RefuseRecord")).toBe(false)
    const run = new TransactionRun().begin(1).until("CommitEntry").do("ChangeLeader", { lost: 0 })
    expect([run.can("ReceiveRecord"), run.can("RefuseRecord")]).toEqual([true, false])
  })
})

describe("a record that the producer gives up", () => {
  const arrivesLate = (run: TransactionRun, before: string) =>
    run.begin(1).until(before).do("GiveUpRecord").settle("late1").settle().log()

  it.each(["ReceiveRecord", "AppendVerifiedRecord"])("is refused after the abort, if it waited for %s", (before) => {
    expect(arrivesLate(older(), before)).toEqual(["abort"])
    expect(arrivesLate(new TransactionRun(), before)).not.toContain("t1")
  })

  it("opens a transaction that nobody ends, without verification or its guard", () => {
    expect(arrivesLate(older({ verification: "disabled" }), "ReceiveRecord")).toEqual(["abort", "t1"])
    expect(arrivesLate(older({ verificationGuard: "none" }), "AppendVerifiedRecord")).toEqual(["abort", "t1"])
  })

  it("leaves a gap in the sequence numbers, which only a new epoch closes", () => {
    const next = (run: TransactionRun) => {
      run.begin(1).until("ReceiveRecord").do("GiveUpRecord").settle("late1").begin(1).settle("late1")
      return [run.log(), run.state.history.producerErrors[1]]
    }
    expect(next(older())).toEqual([["abort", "t2", "commit"], undefined])
    expect(next(older({ epochAfterFailure: "kept" }))).toEqual([["abort", "abort"], "OUT_OF_ORDER_SEQUENCE_NUMBER"])
  })

  it.each([
    ["raised", "ready"],
    ["kept", "failed"],
  ])("during a retry, with `epochAfterFailure: %s`, leaves the producer %s", (epochAfterFailure, status) => {
    const run = older({ epochAfterFailure }).begin(1).until("ReceiveRecord").do("RepeatRequest").do("GiveUpRecord")
    expect(own(run.settle())?.status).toBe(status)
  })
})

describe("an error", () => {
  it.each([
    ["abortable", "PRODUCER_FENCED"],
    ["fatal", "INVALID_PRODUCER_EPOCH"],
  ])("for a record of an old epoch, if %s, ends the producer with %s", (oldEpochError, last) => {
    const run = older({ oldEpochError }).begin(1).until("ReceiveRecord").do("TimeOutTransaction").settle("producer1")
    expect([own(run.settle())?.status, run.state.history.producerErrors[1]]).toEqual(["failed", last])
  })

  it.each([
    ["fatal", { status: "failed" }],
    ["abortable", { status: "ready", identity: { producerId: 2, producerEpoch: 0 } }],
  ])("for an expired id, if %s, leaves the producer as %j", (unknownIdError, expected) => {
    expect(own(older({ unknownIdError }).do("ExpireTransactionalId").settle().begin(1).settle())).toMatchObject(
      expected,
    )
  })
})
