import {
  isSameTxn,
  serverIn,
  type ZabServerId,
  type ZabState,
  type ZabTxn,
} from "../../../src/model/published/zab/index.ts"
import { type IdPair, orderedPairs, unorderedPairs } from "../pairs.ts"

/** The transactions that a server has delivered: the part of its history that it knows to be committed. */
export function deliveredBy(state: ZabState, server: ZabServerId): readonly ZabTxn[] {
  const { history, lastCommitted } = serverIn(state, server)
  return history.slice(0, Math.max(0, lastCommitted.index))
}

/** The position of a transaction among the delivered ones, starting from 0, or -1. */
export const positionOf = (delivered: readonly ZabTxn[], txn: Pick<ZabTxn, "zxid" | "value">): number =>
  delivered.findIndex((other) => isSameTxn(other, txn))

/** Whether one transaction was delivered before another. Both may be missing. */
export function isBefore(
  delivered: readonly ZabTxn[],
  first: Pick<ZabTxn, "zxid" | "value">,
  second: Pick<ZabTxn, "zxid" | "value">,
): boolean {
  const place = positionOf(delivered, first)
  return place >= 0 && delivered.some((txn, index) => index > place && isSameTxn(txn, second))
}

export const serversOf = ({ servers }: ZabState): readonly ZabServerId[] => Object.keys(servers).map(Number)

/** Every pair of different servers, in both orders. */
export const pairsOf = (state: ZabState): readonly IdPair[] => orderedPairs(serversOf(state))

/** Every pair of different servers, once. */
export const unorderedPairsOf = (state: ZabState): readonly IdPair[] => unorderedPairs(serversOf(state))
