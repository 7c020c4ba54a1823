import { describe, expect, it } from "vitest"
import { decisionText, newCoordinatorContext, whileWriting } from "../../../../test/helpers/clusters/coordinator.ts"
import type { TxnProtocol, TxnResult } from "../entries.ts"
import { prepareComplete, type TxnDecisionContext } from "./decision.ts"
import { endTxn } from "./end-txn.ts"

const request = (protocol: TxnProtocol, result: TxnResult, producerEpoch: number, producerId = 1) =>
  ({ kind: "EndTxn", producer: 1, id: "app", protocol, result, identity: { producerId, producerEpoch } }) as const
const end = (context: TxnDecisionContext, ...asked: Parameters<typeof request>) =>
  decisionText(endTxn(context, request(...asked)))

const fenced = "PRODUCER_FENCED"
const invalid = "INVALID_TXN_STATE"
const again = "CONCURRENT_TRANSACTIONS"

describe("EndTxn for an id in epoch 5", () => {
  // A prepared id has a pending change, so Kafka never reaches its own cases for the two Prepare states.
  it.each([
    ["Ongoing", "commit", "PrepareCommit 1/5, ok", "PrepareCommit 1/6, ok 1/6", fenced],
    ["Ongoing", "abort", "PrepareAbort 1/5, ok", "PrepareAbort 1/6, ok 1/6", fenced],
    ["Empty", "commit", invalid, invalid, fenced],
    ["Empty", "abort", invalid, "PrepareAbort 1/6, ok 1/6", fenced],
    ["PrepareCommit", "commit", again, again, again],
    ["PrepareCommit", "abort", again, again, again],
    ["PrepareAbort", "commit", again, again, again],
    ["PrepareAbort", "abort", again, again, again],
    ["CompleteCommit", "commit", "ok", invalid, "ok 1/5"],
    ["CompleteCommit", "abort", invalid, "PrepareAbort 1/6, ok 1/6", invalid],
    ["CompleteAbort", "commit", invalid, invalid, invalid],
    ["CompleteAbort", "abort", "ok", "PrepareAbort 1/6, ok 1/6", "ok 1/5"],
  ] as const)("in %s, to %s", (status, result, older, newer, oneBelow) => {
    const context = newCoordinatorContext(status)
    expect(end(context, "KIP-98", result, 5)).toBe(older)
    expect(end(context, "KIP-890", result, 5)).toBe(newer)
    expect(end(context, "KIP-890", result, 4)).toBe(oneBelow)
    expect(end(context, "KIP-98", result, 4)).toBe(fenced)
  })

  it("fences a commit after an abort with the rule of 4.3.2, and not an abort after a commit", () => {
    const rules = { commitAfterAbort: "fenced" }
    expect(end(newCoordinatorContext("CompleteAbort", {}, rules), "KIP-890", "commit", 4)).toBe(fenced)
    expect(end(newCoordinatorContext("CompleteCommit", {}, rules), "KIP-890", "abort", 4)).toBe(invalid)
  })

  it.each(["KIP-98", "KIP-890"] as const)(
    "of %s needs the producer id, and no epoch that is higher or two below",
    (protocol) => {
      const context = newCoordinatorContext("CompleteAbort")
      expect(end(context, protocol, "abort", 5, 2)).toBe("INVALID_PRODUCER_ID_MAPPING")
      expect(end({ ...context, known: undefined }, protocol, "abort", 5)).toBe("INVALID_PRODUCER_ID_MAPPING")
      expect([3, 6].map((epoch) => end(context, protocol, "abort", epoch))).toEqual([fenced, fenced])
    },
  )

  it("meets a pending change after the check of its epoch with KIP-98, and before it with KIP-890", () => {
    const context = whileWriting(newCoordinatorContext("Ongoing"))
    expect([5, 3].map((epoch) => end(context, "KIP-98", "commit", epoch))).toEqual([again, fenced])
    expect([5, 3].map((epoch) => end(context, "KIP-890", "commit", epoch))).toEqual([again, again])
  })

  it("fences the next transaction's abort with `endTxnWhilePrepared: epochChecked`", () => {
    const context = newCoordinatorContext("PrepareCommit", {}, { endTxnWhilePrepared: "epochChecked" })
    expect([end(context, "KIP-890", "abort", 5), end(context, "KIP-890", "commit", 4)]).toEqual([fenced, again])
  })

  it("is a retry only after an end of KIP-890 with `endTxnRetry: ownRaise`", () => {
    const retry = (protocol: TxnProtocol, rules = {}) =>
      end(newCoordinatorContext("CompleteAbort", { protocol }, rules), "KIP-890", "abort", 4)
    expect(retry("KIP-98")).toBe("ok 1/5")
    expect(retry("KIP-98", { endTxnRetry: "ownRaise" })).toBe(fenced)
    expect(retry("KIP-890", { endTxnRetry: "ownRaise" })).toBe("ok 1/5")
  })
})

describe("EndTxn of KIP-890 when the epochs run out", () => {
  it("answers with a new producer id, as its retry does, and keeps the old one for the markers", () => {
    const decision = endTxn(newCoordinatorContext("Ongoing", {}, { maxEpoch: 6 }), request("KIP-890", "commit", 5))
    expect(decisionText(decision)).toBe("PrepareCommit 1/6, ok 9/0")
    const after = newCoordinatorContext("CompleteCommit", decision.write ? prepareComplete(decision.write) : {}, {
      maxEpoch: 6,
    })
    expect([5, 4].map((epoch) => end(after, "KIP-890", "commit", epoch))).toEqual([
      "ok 9/0",
      "INVALID_PRODUCER_ID_MAPPING",
    ])
  })

  it("can only abort in the largest epoch, and not even that with `abortAtMaxEpoch: fails`", () => {
    const at = (result: TxnResult, rules = {}) =>
      end(newCoordinatorContext("Ongoing", {}, { maxEpoch: 5, ...rules }), "KIP-890", result, 5)
    expect(at("abort")).toBe("PrepareAbort 1/5, ok 9/0")
    expect(at("commit")).toBe("UNKNOWN_SERVER_ERROR")
    expect(at("abort", { abortAtMaxEpoch: "fails" })).toBe("UNKNOWN_SERVER_ERROR")
  })
})
