import { isSameTxn, type ServerId, serverIn, type Txn, type ZabState } from "../../../src/model/published/zab/index.ts"
import { orderedPairs, type Pair, unorderedPairs } from "../pairs.ts"

/** The transactions that a server has delivered: the part of its history that it knows to be committed. */
export function deliveredBy(state: ZabState, server: ServerId): readonly Txn[] {
  const { history, lastCommitted } = serverIn(state, server)
  return history.slice(0, Math.max(0, lastCommitted.index))
}

/** The position of a transaction among the delivered ones, starting from 0, or -1. */
export const positionOf = (delivered: readonly Txn[], txn: Pick<Txn, "zxid" | "value">): number =>
  delivered.findIndex((other) => isSameTxn(other, txn))

/** Whether one transaction was delivered before another. Both may be missing. */
export function isBefore(
  delivered: readonly Txn[],
  first: Pick<Txn, "zxid" | "value">,
  second: Pick<Txn, "zxid" | "value">,
): boolean {
  const place = positionOf(delivered, first)
  return place >= 0 && delivered.some((txn, index) => index > place && isSameTxn(txn, second))
}

export const serversOf = ({ servers }: ZabState): readonly ServerId[] => Object.keys(servers).map(Number)

/** Every pair of different servers, in both orders. */
export const pairsOf = (state: ZabState): readonly Pair[] => orderedPairs(serversOf(state))

/** Every pair of different servers, once. */
export const unorderedPairsOf = (state: ZabState): readonly Pair[] => unorderedPairs(serversOf(state))
