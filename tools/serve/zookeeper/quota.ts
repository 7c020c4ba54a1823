// Limits the number and the size of the znodes of a served ensemble.

import { contentOf } from "../../../src/model/zookeeper/served/nodes.ts"
import type { Znode } from "../../../src/model/zookeeper/state.ts"
import type { TxnAdmissionCheck } from "../driver/ensemble.ts"
import type { ServerHost } from "../host.ts"

/**
 * The tree is copied when a server leaves the quorum, and `status` reads all of it. That suits locks and elections, and
 * not a database.
 */
const nodesMax = 10_000

/** About what a node, or an entry of its ACL, takes beside its text. */
const overhead = 200

function sizeOf(path: string, node: Znode | null | undefined): number {
  if (!node) return 0
  const { bytes, acl } = contentOf(node)
  return acl.reduce((sum, { id }) => sum + overhead + id.length, overhead + path.length + (bytes?.length ?? 0))
}

/** Admits the transactions that keep the tree within its limits. */
export function createQuota(host: ServerHost, memory: number): TxnAdmissionCheck {
  let used = { count: 0, size: 0 }
  return ({ nodes }, { changes }) => {
    let { count, size } = used
    for (const [path, node] of Object.entries(changes)) {
      if (path in nodes) count -= 1
      if (node !== null) count += 1
      size += sizeOf(path, node) - sizeOf(path, nodes[path])
    }
    const limit = count > nodesMax ? "its limit of 10,000 znodes" : size > memory && "its memory limit"
    if (limit) host.warn(`The ensemble has reached ${limit}. Writes get QuotaExceeded until znodes are deleted.`)
    else used = { count, size }
    return !limit
  }
}
