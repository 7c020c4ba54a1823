import { alwaysForEach } from "../../../src/engine/index.ts"
import { isSameTxn, serverIn, type ZabServerId, type ZabState } from "../../../src/model/published/zab/index.ts"
import type { IdPair } from "../pairs.ts"
import { deliveredBy, isBefore, pairsOf, positionOf, serversOf, unorderedPairsOf } from "./delivered.ts"
import { deliveredTransaction, secondTransaction } from "./situations.ts"

/**
 * A server that counts more transactions as committed than its history has is wrong too, so each server is also
 * compared with itself.
 */
export const prefixConsistency = alwaysForEach<ZabState, IdPair>({
  name: "PrefixConsistency",
  exercisedBy: deliveredTransaction,
  says: "Two servers have the same transactions up to the last one that both have committed",
  cites: ["published.zab-prefix-consistency"],
  each: (state) => [...serversOf(state).map((one) => ({ one, other: one })), ...unorderedPairsOf(state)],
  broken(state, { one, other }) {
    const a = serverIn(state, one)
    const b = serverIn(state, other)
    const common = Math.min(a.lastCommitted.index, b.lastCommitted.index)
    if (common < 0) return { servers: [one, other], committed: common }
    for (let index = 0; index < common; index += 1) {
      const ours = a.history[index]
      const theirs = b.history[index]
      if (!isSameTxn(ours, theirs))
        return { servers: [one, other], index: index + 1, has: [ours?.zxid ?? null, theirs?.zxid ?? null] }
    }
    return null
  },
})

/** This covers followers only. */
export const integrity = alwaysForEach<ZabState, ZabServerId>({
  name: "Integrity",
  exercisedBy: deliveredTransaction,
  says: "A follower delivers only transactions that some leader has broadcast",
  cites: ["published.zab-integrity"],
  each: serversOf,
  broken(state, follower) {
    if (serverIn(state, follower).state !== "FOLLOWING") return null
    const sent = Object.values(state.proposalMsgsLog).flat()
    const never = deliveredBy(state, follower).find(
      (txn) => !sent.some(({ zxid, data }) => isSameTxn(txn, { zxid, value: data })),
    )
    return never === undefined ? null : { follower, zxid: never.zxid, value: never.value }
  },
})

/** One of two followers may be behind the other, but not both at once. */
export const agreement = alwaysForEach<ZabState, IdPair>({
  name: "Agreement",
  exercisedBy: deliveredTransaction,
  says: "Of two followers, at least one has delivered every transaction that the other has delivered",
  cites: ["published.zab-agreement"],
  each: unorderedPairsOf,
  broken(state, { one, other }) {
    if (serverIn(state, one).state !== "FOLLOWING" || serverIn(state, other).state !== "FOLLOWING") return null
    const ours = deliveredBy(state, one)
    const theirs = deliveredBy(state, other)
    const a = ours.find((txn) => positionOf(theirs, txn) < 0)
    const b = theirs.find((txn) => positionOf(ours, txn) < 0)
    return a === undefined || b === undefined ? null : { followers: [one, other], zxids: [a.zxid, b.zxid] }
  },
})

/** As published, this covers only servers that have delivered two transactions or more. */
export const totalOrder = alwaysForEach<ZabState, IdPair>({
  name: "TotalOrder",
  exercisedBy: secondTransaction,
  says: "If a server delivers one transaction before another, every server that delivers the second has delivered the first before it",
  cites: ["published.zab-total-order"],
  each: pairsOf,
  broken(state, { one, other }) {
    if (serverIn(state, one).lastCommitted.index < 2 || serverIn(state, other).lastCommitted.index < 2) return null
    const ours = deliveredBy(state, one)
    const theirs = deliveredBy(state, other)
    for (const [index, second] of ours.entries()) {
      if (positionOf(theirs, second) < 0) continue
      const first = ours.slice(0, index).find((txn) => !isBefore(theirs, txn, second))
      if (first !== undefined) return { server: one, other, first: first.zxid, second: second.zxid }
    }
    return null
  },
})
