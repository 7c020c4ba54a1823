import type { ZkTxn, Zxid } from "../../src/model/zookeeper/index.ts"

/**
 * Finds a transaction in a log. Properties look up each transaction in each state, so this tries a binary search first. A bug can
 * leave a log out of order, so only a scan shows that the transaction is absent.
 */
export function findTxn(log: readonly ZkTxn[], zxid: Zxid): ZkTxn | undefined {
  let low = 0
  let high = log.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((log[middle] as ZkTxn).zxid < zxid) low = middle + 1
    else high = middle
  }
  const found = log[low]
  return found?.zxid === zxid ? found : log.find((txn) => txn.zxid === zxid)
}
