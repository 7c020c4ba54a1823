import type { ZabConfig } from "./config.ts"
import { sidsOf } from "./quorum.ts"
import type { ServerId, Txn, ZabServer } from "./state.ts"
import { lastZxid } from "./txns.ts"

/**
 * The history of the server that was in the latest epoch. Of several such servers, the one with the latest transaction
 * counts. If there are still several, their histories are equal unless a choice is wrong. The specification leaves open
 * which one is taken; here the result does not depend on server ids.
 */
export function initialHistory(
  { ackeRecv, history }: Pick<ZabServer, "ackeRecv" | "history">,
  { initialHistory }: Pick<ZabConfig, "initialHistory">,
): readonly Txn[] {
  if (initialHistory === "own") return history
  const all = sidsOf(ackeRecv).map((sid) => ackeRecv[sid] as ZabServer["ackeRecv"][ServerId])
  return all.reduce((best, one) => (isMoreRecent(one, best) ? one : best)).peerHistory
}

type Summary = ZabServer["ackeRecv"][ServerId]

function isMoreRecent(one: Summary, other: Summary): boolean {
  const difference = one.peerLastEpoch - other.peerLastEpoch || lastZxid(one.peerHistory) - lastZxid(other.peerHistory)
  return difference === 0 ? valuesOf(one) > valuesOf(other) : difference > 0
}

const valuesOf = ({ peerHistory }: Summary): string => peerHistory.map(({ zxid, value }) => `${zxid} ${value}`).join()
