import { describe, expect, it } from "vitest"
import { TransactionRun } from "../../../../test/helpers/clusters/transactions.ts"
import { transactionLog } from "../entries.ts"

const open = (run: TransactionRun) => run.begin(1).until("HandleEndTxn")
const inMemory = (run: TransactionRun) => run.state.coordinators[0]?.ids.app?.state

describe("a time-out", () => {
  const timedOut = (rules = {}) =>
    new TransactionRun(rules).begin(1, ["orders-0"], "abort").until("HandleEndTxn").do("TimeOutTransaction").settle()

  it("fences a producer of KIP-98, and lets one of KIP-890 abort and go on", () => {
    expect(timedOut({ version: "KIP-98" }).state.history.producerErrors[1]).toBe("PRODUCER_FENCED")
    expect(timedOut().state.producers[1]).toMatchObject({ status: "ready", identity: { producerEpoch: 1 } })
  })

  it("fences nobody with `timeoutEpoch: kept`", () => {
    const { state } = timedOut({ version: "KIP-98", timeoutEpoch: "kept" })
    expect(state.producers[1]).toMatchObject({ status: "ready", identity: { producerEpoch: 0 } })
  })

  it("needs no budget once the producer is gone", () => {
    const run = open(new TransactionRun())
    expect(run.can("AbortAbandonedTransaction")).toBe(false)
    expect(run.do("CrashProducer").do("AbortAbandonedTransaction").settle().log()).toEqual(["t1", "abort"])
  })
})

it.each([
  [{ version: "KIP-890" }, 0],
  [{ version: "KIP-98" }, 1],
  [{ version: "KIP-98", failedFencing: "raisesAgain" }, 2],
])("two aborts that fail with %j leave epoch %d in memory", (rules, epoch) => {
  const run = open(new TransactionRun(rules))
  run.do("TimeOutTransaction").do("TimeOutStateWrite").do("TimeOutTransaction").do("TimeOutStateWrite")
  expect(inMemory(run)).toMatchObject({ status: "Ongoing", producerEpoch: epoch })
})

describe("the coordinator's abort in the last epoch of a producer", () => {
  const aborted = (rules = {}) =>
    open(new TransactionRun({ maxEpoch: 2, ...rules }).begin(1).settle())
      .do("TimeOutTransaction")
      .settle("HandleEndTxn")

  it("takes a new producer id", () => {
    expect(aborted().stored()).toMatchObject({ status: "CompleteAbort", producerId: 2, producerEpoch: 0 })
  })

  it("leaves the id in the largest epoch with `keepsProducerId`", () => {
    expect(aborted({ fencingAbort: "keepsProducerId" }).stored()).toMatchObject({ producerId: 1, producerEpoch: 2 })
  })

  it("overflows with `raisesTwice`, and the transaction stays open", () => {
    const run = aborted({ fencingAbort: "raisesTwice", abortAtMaxEpoch: "fails" })
    expect(run.state.history.illegalTransition).toMatchObject({ from: "Ongoing", producerEpoch: 3 })
    expect(inMemory(run)).toMatchObject({ status: "Ongoing", producerEpoch: 2 })
    expect(run.can("TimeOutTransaction")).toBe(false)
  })
})

it("`raisesTwice` skips an epoch in any other case", () => {
  const run = open(new TransactionRun({ fencingAbort: "raisesTwice" })).do("TimeOutTransaction")
  expect(run.log(transactionLog)).toEqual(["Empty 0", "Ongoing 0", "PrepareAbort 2"])
})
