import { describe, expect, it } from "vitest"
import { TransactionRun } from "../../../../test/helpers/clusters/transactions.ts"

const deciding = (run: TransactionRun) => run.begin(1).until("HandleEndTxn").do("HandleEndTxn")
const status = (run: TransactionRun) => run.state.coordinators[0]?.ids.app?.state.status

it("a change reaches the memory, the producer and the partitions only once it is committed", () => {
  const run = deciding(new TransactionRun()).settle("CommitStateRecord")
  expect([run.stored()?.status, status(run), run.log()]).toEqual(["PrepareCommit", "Ongoing", ["t1"]])
  expect(run.state.producers[1]?.status).toBe("inTransaction")
  run.settle("AppendMarker")
  expect([status(run), run.state.producers[1]?.status, run.log()]).toEqual(["PrepareCommit", "ready", ["t1"]])
})

describe("a write that times out", () => {
  it("is forgotten by its coordinator, and obeyed by the next one", () => {
    const run = deciding(new TransactionRun()).do("TimeOutStateWrite").do("CrashProducer").settle()
    expect([status(run), run.log()]).toEqual(["Ongoing", ["t1"]])
    expect(run.do("ChangeCoordinator").settle().log()).toEqual(["t1", "commit"])
  })

  it("is repeated for the retry, unless it stays pending", () => {
    const retried = (rules = {}) => status(deciding(new TransactionRun(rules)).do("TimeOutStateWrite").settle())
    expect([retried(), retried({ failedStateWrite: "staysPending" })]).toEqual(["CompleteCommit", "Ongoing"])
  })

  it("stays pending with `keepsExpiry` only if it deletes the id", () => {
    const rules = { failedStateWrite: "keepsExpiry" }
    const expiring = (run: TransactionRun) => run.do("ExpireTransactionalId").do("TimeOutStateWrite").begin(1).settle()
    expect(status(expiring(new TransactionRun()))).toBe("CompleteCommit")
    expect(status(expiring(new TransactionRun(rules)))).toBe("Empty")
    expect(status(deciding(new TransactionRun(rules)).do("TimeOutStateWrite").settle())).toBe("CompleteCommit")
  })

  it("is repeated by the coordinator if it completes a transaction", () => {
    const run = deciding(new TransactionRun()).until("CompleteTransaction").do("CompleteTransaction")
    expect(status(run.do("TimeOutStateWrite").settle())).toBe("CompleteCommit")
  })
})

it.each([
  ["all", { producerId: 2, producerEpoch: 0 }],
  ["present", { producerId: 1, producerEpoch: 2 }],
])("with `storedProducerIds: %s`, a new coordinator completes the last epoch as %j", (storedProducerIds, identity) => {
  const run = deciding(new TransactionRun({ maxEpoch: 2, storedProducerIds }).begin(1).settle())
  expect(run.do("ChangeCoordinator", { lost: 0 }).settle().state.producers[1]?.identity).toEqual(identity)
})

it("an id expires only between transactions, and its producer fails", () => {
  const run = new TransactionRun().begin(1).until("HandleEndTxn")
  expect(run.can("ExpireTransactionalId")).toBe(false)
  expect(run.settle("AppendMarker").can("ExpireTransactionalId")).toBe(false)
  expect(run.settle().do("ExpireTransactionalId").settle().stored()).toBeUndefined()
  expect(run.begin(1).settle().state.history.producerErrors[1]).toBe("INVALID_PRODUCER_ID_MAPPING")
})
