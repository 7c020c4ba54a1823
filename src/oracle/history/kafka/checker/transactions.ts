// Tracks transactions during the Kafka checker's pass: which transaction a request belongs to, how it ended, and
// whether a newer instance of its producer had been initialised before its commit. rules/isolation.ts checks these
// facts.

import { cached } from "../../../../support/collections.ts"
import type { OperationLines } from "../../checker.ts"
import type { HistoryLine } from "../../read/line.ts"
import type { KafkaEvent } from "../events.ts"
import { endOf, type ObservedProducerInstance, type ObservedTransaction } from "./facts.ts"
import type { CoverageNotes } from "./notes.ts"

/** Follows the transactions of each transactional id. A request that names none is of the producer that its process used last. */
export interface TransactionTracker {
  readonly all: readonly ObservedTransaction[]
  /** How many commits and aborts of transactional producers follow no `begin`. */
  withoutBegin(): number
  /** The transaction to which a request belongs. */
  openFor(request: KafkaEvent): ObservedTransaction | undefined
  initialised(request: KafkaEvent, by: OperationLines): void
  begun(request: KafkaEvent, by: OperationLines): void
  ends(request: HistoryLine<KafkaEvent>): void
  onEndResponse(request: KafkaEvent, response: KafkaEvent, by: OperationLines): void
}

/** What one process does with one transactional id. Two processes with the same id fence each other. */
interface Producer {
  readonly id: string | undefined
  instance?: ObservedProducerInstance
  open?: ObservedTransaction | undefined
  /** Its last transaction. It is kept after its end, because the commit or abort may be sent again. */
  latest?: ObservedTransaction
}

export function newTransactionTracker(notes: CoverageNotes): TransactionTracker {
  const all: ObservedTransaction[] = []
  const producers = new Map<string, Producer>()
  const lastUsed = new Map<string, Producer>()
  /** By transactional id: of the producers that have begun a transaction, the one with the newest instance. */
  const owners = new Map<string, Producer>()
  /** Transactions without a commit or an abort, and those of them that an unmatched commit may have ended. */
  const unended = new Map<ObservedTransaction, string | undefined>()
  const guessed = new Set<ObservedTransaction>()
  /** By transactional id: of the instances that are initialised, the one that asked last. */
  const newest = new Map<string, ObservedProducerInstance>()
  /** By the line of a commit or an abort that waits for its response. */
  const ending = new Map<number, ObservedTransaction>()
  let withoutBegin = 0

  /**
   * An instance of the same id whose `init-producer` was sent after this one had its response. Of two that were
   * initialised concurrently, either may be the later one.
   */
  function successorOf({ id, by }: ObservedProducerInstance): ObservedProducerInstance | undefined {
    const other = newest.get(id)
    return other !== undefined && other.by[0] > endOf(by) ? other : undefined
  }

  function use(process: string, id: string | undefined): Producer {
    const producer = cached(producers, JSON.stringify([process, id]), () => ({ id }))
    lastUsed.set(process, producer)
    return producer
  }

  /**
   * The producer that a request belongs to. If the request names a transactional id that its process has not
   * initialised, this is the producer that owns the id, because another process may have begun the transaction.
   */
  function producerOf({ process, transactionalId: id }: KafkaEvent): Producer | undefined {
    const last = lastUsed.get(process)
    if (id === undefined || id === last?.id) return last
    const own = producers.get(JSON.stringify([process, id]))
    if (own?.instance !== undefined) return own
    return owners.get(id) ?? (last?.id === undefined ? last : undefined)
  }

  /** A commit or an abort of no known producer may be that of any open transaction whose id does not rule it out. */
  function endsUnknown({ number, event: { f, transactionalId } }: HistoryLine<KafkaEvent>): void {
    const open = [...unended].filter(([, id]) => id === undefined || transactionalId === undefined)
    notes.count(open.length > 0 || transactionalId !== undefined ? "unmatchedEnds" : "withoutTransaction")
    for (const [transaction] of f === "commit" ? open : []) {
      transaction.commit = [number]
      guessed.add(transaction)
      unended.delete(transaction)
    }
  }

  return {
    all,
    withoutBegin: () => withoutBegin,
    openFor: (request) => producerOf(request)?.open,
    initialised({ process, transactionalId: id }, by) {
      if (id === undefined) return
      const instance = { id, by }
      Object.assign(use(process, id), { instance, open: undefined })
      if (by[0] > (newest.get(id)?.by[0] ?? 0)) newest.set(id, instance)
    },
    begun({ process, transactionalId: id = lastUsed.get(process)?.id }, begin) {
      const producer = use(process, id)
      const transaction: ObservedTransaction = {
        instance: producer.instance,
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
      unended.set(transaction, id)
      producer.open = transaction
      producer.latest = transaction
      if (id !== undefined && (producer.instance?.by ?? begin)[0] >= (owners.get(id)?.instance?.by[0] ?? 0))
        owners.set(id, producer)
    },
    ends(line) {
      const { number, event } = line
      const producer = producerOf(event)
      if (producer === undefined) return endsUnknown(line)
      const transaction = producer.latest
      producer.open = undefined
      if (transaction === undefined) {
        withoutBegin += 1
        return
      }
      ending.set(number, transaction)
      unended.delete(transaction)
      if (event.f !== "commit") return
      const wasGuessed = guessed.delete(transaction)
      // The first commit counts, unless `endsUnknown` had only guessed it.
      if (transaction.commit !== undefined && !wasGuessed) return
      transaction.commit = [number]
      transaction.successor = transaction.instance && successorOf(transaction.instance)
    },
    onEndResponse({ f }, { type }, by) {
      const transaction = ending.get(by[0])
      ending.delete(by[0])
      if (transaction?.commit?.[0] === by[0]) transaction.commit = by
      if (transaction !== undefined && type === "ok")
        transaction.outcome ??= { is: f === "commit" ? "committed" : "aborted", by }
    },
  }
}
