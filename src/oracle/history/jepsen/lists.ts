// Translates Jepsen's list-append workload to Kafka events: `[:append k v]` becomes a produce, and `[:r k [v …]]` a
// fetch.

import { isOnRegister, microOperationsOf, type NumberedJepsenOperation } from "./operation.ts"
import { type JepsenWorkload, partitionOf, translateOutcome } from "./workload.ts"

/**
 * The workload `jepsen.tests.cycle.append`. A list is read from its start, so the position of a value serves as its
 * offset. If any transaction has several parts, no list is checked, because other reads would show what it appended.
 */
export function newListWorkload(operations: Iterable<NumberedJepsenOperation>): JepsenWorkload {
  const isJudged = !hasTransactions(operations)
  return {
    config: {},
    invoked(operation) {
      const [[name, key, value] = []] = microOperationsOf(operation)
      if (!isJudged) return undefined
      if (name === "append") return [{ type: "invoke", f: "produce", partition: partitionOf(key), value }]
      return name === "r" ? [{ type: "invoke", f: "fetch", partition: partitionOf(key), offset: 0 }] : undefined
    },
    completed(operation) {
      const [[name, , list] = []] = microOperationsOf(operation)
      const records = name === "r" && Array.isArray(list) ? list.map((value, offset) => [offset, value]) : undefined
      return [{ ...translateOutcome(operation), records }]
    },
  }
}

/** Whether a transaction has several parts, or is about a register. */
function hasTransactions(operations: Iterable<NumberedJepsenOperation>): boolean {
  for (const { operation } of operations) {
    const parts = microOperationsOf(operation)
    if (parts.length > 1 || parts.some(isOnRegister)) return true
  }
  return false
}
