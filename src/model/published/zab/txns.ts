import type { Zxid } from "../../zookeeper/data/zxid.ts"
import type { ZabServerId, ZabTxn } from "./state.ts"

type History = readonly ZabTxn[]

/** The zxid of the last transaction, or 0 if there is none. */
export const lastZxid = (history: History): Zxid => history.at(-1)?.zxid ?? 0

/**
 * The position of a transaction in a history, starting from 1. It is 0 for zxid 0, one past the end if the transaction
 * is missing, and -1 if it occurs twice.
 */
export function zxidToIndex(history: History, zxid: Zxid): number {
  if (zxid === 0) return 0
  const first = history.findIndex((txn) => txn.zxid === zxid)
  if (first < 0) return history.length + 1
  return history.some((txn, index) => index > first && txn.zxid === zxid) ? -1 : first + 1
}

/** Whether a history has a transaction at this position, counted from 1. */
export const isIndexOf = (history: History, index: number): boolean => index >= 1 && index <= history.length

/**
 * The history after a server has acknowledged everything up to a zxid. Counting stops at the first transaction with a
 * later zxid.
 */
export function acknowledgeUpTo(history: History, server: ZabServerId, end: Zxid): ZabTxn[] {
  const beyond = history.findIndex((txn) => txn.zxid > end)
  const count = beyond < 0 ? history.length : beyond
  return history.map((txn, index) => (index < count ? withAck(txn, server) : txn))
}

/** The transaction after a server has acknowledged it. */
export const withAck = (txn: ZabTxn, server: ZabServerId): ZabTxn =>
  txn.ackSid.includes(server) ? txn : { ...txn, ackSid: [...txn.ackSid, server].sort((a, b) => a - b) }

/** The last position that a server has acknowledged, or -1. */
export function lastAckIndex(history: History, server: ZabServerId): number {
  const last = history.findLastIndex(({ ackSid }) => ackSid.includes(server))
  return last < 0 ? -1 : last + 1
}

/** The history, with this server as the only one known to have it. */
export const ownedBy = (history: History, server: ZabServerId): ZabTxn[] =>
  history.map((txn) => ({ ...txn, ackSid: [server] }))

export const isSameTxn = (
  a: Pick<ZabTxn, "zxid" | "value"> | undefined,
  b: Pick<ZabTxn, "zxid" | "value"> | undefined,
): boolean => a !== undefined && b !== undefined && a.zxid === b.zxid && a.value === b.value
