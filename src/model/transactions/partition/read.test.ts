import { describe, expect, it } from "vitest"
import { TransactionRun } from "../../../../test/helpers/clusters/transactions.ts"

const appended = (rules = {}) => new TransactionRun(rules).begin(1).until("CommitEntry")
const fetched = (run: TransactionRun) => run.state.history.fetched["orders-0"]
const first = { offset: 0, transaction: 1, value: 1 }

describe("a read", () => {
  it("returns a record once its marker is committed", () => {
    const run = appended().do("CommitEntry").do("ReadPartition")
    expect(fetched(run)).toEqual({ records: [], end: 0 })
    expect(run.can("FinishRead")).toBe(false)
    expect(fetched(run.settle().do("ReadPartition"))).toEqual({ records: [first], end: 2 })
  })

  describe("that looks at the high watermark twice", () => {
    const twice = { highWatermarkReads: "twice" }

    it("returns an open record if the high watermark passes it in between", () => {
      const run = appended(twice).do("ReadPartition").do("CommitEntry").do("FinishRead")
      expect(fetched(run)).toEqual({ records: [first], end: 1 })
    })

    it("stops at a transaction that it finds open the first time", () => {
      expect(fetched(appended(twice).do("CommitEntry").do("ReadPartition"))).toEqual({ records: [], end: 0 })
    })

    it("ends with its leader", () => {
      expect(appended(twice).do("ReadPartition").do("ChangeLeader", { lost: 0 }).can("FinishRead")).toBe(false)
    })
  })
})
