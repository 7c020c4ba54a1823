import { describe, expect, it } from "vitest"
import { decisionText, newCoordinatorContext, whileWriting } from "../../../../test/helpers/clusters/coordinator.ts"
import type { TxnDecisionContext } from "./decision.ts"
import { initProducerId } from "./init-producer-id.ts"

const decide = (context: TxnDecisionContext, producerEpoch?: number, producerId = 1) => {
  const identity = producerEpoch === undefined ? null : { producerId, producerEpoch }
  return initProducerId(context, { kind: "InitProducerId", producer: 1, id: "app", identity })
}
const init = (...asked: Parameters<typeof decide>) => decisionText(decide(...asked))

describe("InitProducerId of a new producer", () => {
  it.each([
    ["Empty", "Empty 1/6, ok 1/6"],
    ["CompleteCommit", "Empty 1/6, ok 1/6"],
    ["CompleteAbort", "Empty 1/6, ok 1/6"],
    ["PrepareCommit", "CONCURRENT_TRANSACTIONS"],
    ["PrepareAbort", "CONCURRENT_TRANSACTIONS"],
    ["Ongoing", "PrepareAbort 1/6, CONCURRENT_TRANSACTIONS"],
  ] as const)("in %s", (status, expected) => {
    expect(init(newCoordinatorContext(status))).toBe(expected)
  })

  it("waits for a pending change", () => {
    expect(init(whileWriting(newCoordinatorContext("Empty")))).toBe("CONCURRENT_TRANSACTIONS")
  })

  it("ends the retries of its predecessor", () => {
    expect(decide(newCoordinatorContext("Empty", { lastEpoch: 4 })).write?.lastEpoch).toBeNull()
  })

  it("gets a new producer id for an unknown id, and when the epochs have run out", () => {
    expect(init({ ...newCoordinatorContext("Empty"), known: undefined })).toBe("Empty 9/0, ok 9/0")
    expect(init(newCoordinatorContext("Empty", {}, { maxEpoch: 6 }))).toBe("Empty 9/0, ok 9/0")
    expect(init(newCoordinatorContext("Empty", {}, { maxEpoch: 7 }))).toBe("Empty 1/6, ok 1/6")
  })
})

describe("InitProducerId that names an identity", () => {
  it("raises the present epoch, and answers a retry with the same epoch", () => {
    const { write } = decide(newCoordinatorContext("CompleteAbort"), 5)
    expect(write).toMatchObject({ producerEpoch: 6, lastEpoch: 5 })
    expect(init(newCoordinatorContext("Empty", { ...write }), 5)).toBe("Empty 1/6, ok 1/6")
  })

  it("is fenced with another epoch or producer id", () => {
    expect([init(newCoordinatorContext("Empty"), 4), init(newCoordinatorContext("Ongoing"), 5, 2)]).toEqual([
      "PRODUCER_FENCED",
      "PRODUCER_FENCED",
    ])
  })

  it("aborts an open transaction of any epoch, unless `ownRaise` is `checked`", () => {
    const checked = newCoordinatorContext("Ongoing", {}, { ownRaise: "checked" })
    expect(init(newCoordinatorContext("Ongoing"), 3)).toBe("PrepareAbort 1/6, CONCURRENT_TRANSACTIONS")
    expect([3, 5].map((epoch) => init(checked, epoch))).toEqual([
      "PRODUCER_FENCED",
      "PrepareAbort 1/6, CONCURRENT_TRANSACTIONS",
    ])
  })

  it("gets a new producer id for an expired id, unless `expiredId` is `refused`", () => {
    const expired = (rules = {}) => init({ ...newCoordinatorContext("Empty", {}, rules), known: undefined }, 3)
    expect([expired(), expired({ expiredId: "refused" })]).toEqual(["Empty 9/0, ok 9/0", "INVALID_PRODUCER_ID_MAPPING"])
  })

  it("can be repeated after it has taken a new producer id", () => {
    const { write } = decide(newCoordinatorContext("Empty", {}, { maxEpoch: 6 }), 5)
    expect(init(newCoordinatorContext("Empty", { ...write }, { maxEpoch: 6 }), 5)).toBe("Empty 9/0, ok 9/0")
  })

  it("cannot be repeated after it has taken the last epoch, unless `retryAtLastEpoch` is `answered`", () => {
    const retry = (rules = {}) => init(newCoordinatorContext("Empty", { lastEpoch: 4 }, { maxEpoch: 6, ...rules }), 4)
    expect([retry(), retry({ retryAtLastEpoch: "answered" })]).toEqual(["UNKNOWN_SERVER_ERROR", "Empty 1/5, ok 1/5"])
  })
})
