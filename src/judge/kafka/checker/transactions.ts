import type { Place } from "../../checker.ts"
import type { Line } from "../../read/line.ts"
import type { KafkaEvent } from "../events.ts"
import { endOf, type Instance, type Transaction } from "./facts.ts"
import type { Notes } from "./notes.ts"

/** Follows the transactions of each process. */
export interface Transactions {
  readonly all: readonly Transaction[]
  /** How many commits and aborts of transactional producers follow no `begin`. */
  withoutBegin(): number
  /** The transaction to which a request of this process belongs. */
  openIn(process: string): Transaction | undefined
  initialised(request: KafkaEvent, by: Place): void
  begun(process: string, by: Place): void
  ends(request: Line<KafkaEvent>): void
  hasEnded(request: KafkaEvent, answer: KafkaEvent, by: Place): void
}

export function newTransactions(notes: Notes): Transactions {
  const all: Transaction[] = []
  /** By process: its instance, its open transaction, and its latest one, whose commit or abort may be sent again. */
  const instances = new Map<string, Instance>()
  const open = new Map<string, Transaction>()
  const latest = new Map<string, Transaction>()
  /** By transactional id: of the instances that are initialised, the one that asked last. */
  const newest = new Map<string, Instance>()
  /** By the line of a commit or an abort that waits for its answer. */
  const ending = new Map<number, Transaction>()
  let withoutBegin = 0

  /** An instance that asked after this one had its answer. Of two that asked at once, either may be the later one. */
  function successorOf({ id, by }: Instance): Instance | undefined {
    const other = newest.get(id)
    return other !== undefined && other.by[0] > endOf(by) ? other : undefined
  }

  return {
    all,
    withoutBegin: () => withoutBegin,
    openIn: (process) => open.get(process),
    initialised({ process, transactionalId: id }, by) {
      if (id === undefined) return
      const instance = { id, by }
      instances.set(process, instance)
      open.delete(process)
      if (by[0] > (newest.get(id)?.by[0] ?? 0)) newest.set(id, instance)
    },
    begun(process, begin) {
      const transaction: Transaction = {
        instance: instances.get(process),
        begin,
        batches: [],
        reads: [],
        written: undefined,
        commit: undefined,
        successor: undefined,
        shown: undefined,
        outcome: undefined,
      }
      all.push(transaction)
      open.set(process, transaction)
      latest.set(process, transaction)
    },
    ends({ number, event: { process, f } }) {
      const transaction = latest.get(process)
      open.delete(process)
      if (transaction !== undefined) ending.set(number, transaction)
      else if (instances.has(process)) withoutBegin += 1
      else notes.count("withoutTransaction")
      if (transaction === undefined || f !== "commit" || transaction.commit !== undefined) return
      transaction.commit = [number]
      transaction.successor = transaction.instance && successorOf(transaction.instance)
    },
    hasEnded({ f }, { type }, by) {
      const transaction = ending.get(by[0])
      ending.delete(by[0])
      if (transaction?.commit?.[0] === by[0]) transaction.commit = by
      if (transaction !== undefined && type === "ok")
        transaction.outcome ??= { is: f === "commit" ? "committed" : "aborted", by }
    },
  }
}
