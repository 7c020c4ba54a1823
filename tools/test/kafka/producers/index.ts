import type { StrictProducerIdentity, StrictProducerInstance } from "../../../strict/kafka/operations/producers.ts"
import type { KafkaRunLink } from "../link.ts"
import { createProducerRequests, type ProducerCalls } from "./requests.ts"

/** A transactional id that may have an open transaction. */
interface Unfinished {
  readonly by: StrictProducerInstance
  /**
   * The partition of its last write. A run ends at a write that should have been refused, so only the last one can
   * hang.
   */
  readonly partition?: number | undefined
}

/** The calls of producers. They keep track of transactions, so that a run leaves none open. */
export function createProducerCalls(link: KafkaRunLink): ProducerCalls {
  const requests = createProducerRequests(link)
  // The latest producer id and epoch of each transactional id. The cleanup needs them, because a run also sends
  // requests as producers that are fenced.
  const newest = new Map<string, StrictProducerIdentity>()
  const unfinished = new Map<string, Unfinished>()

  /**
   * Wraps a request that may open a transaction, so that the cleanup aborts it. The transaction is noted before the
   * request is sent, because a request without a response may have opened it too.
   */
  function opening<Request extends Unfinished, Given>(send: (request: Request) => Given): (request: Request) => Given {
    return (request) => {
      const { by, partition = unfinished.get(by.name)?.partition } = request
      if (!unfinished.has(by.name)) link.cleanups.push(() => abort(by.name))
      unfinished.set(by.name, { by, partition })
      return send(request)
    }
  }

  /** A partition with records that the coordinator does not know of gets no marker, unless it is added first. */
  async function abort(name: string): Promise<void> {
    const open = unfinished.get(name)
    if (open === undefined) return
    unfinished.delete(name)
    const by = { ...open.by, ...newest.get(name) }
    if (open.partition !== undefined) await requests.addToTransaction({ by, partitions: [open.partition] })
    if (link.brokers.offer.versions.EndTxn !== undefined) await requests.endTransaction({ by, end: "abort" })
    // The coordinator answers this only once all markers are written.
    await requests.initProducer({ name })
  }

  return {
    ...requests,
    produceInTransaction: opening(requests.produceInTransaction),
    addToTransaction: opening(requests.addToTransaction),
    addGroup: opening(requests.addGroup),
    sendOffset: opening(requests.sendOffset),

    async initProducer(request) {
      const response = await requests.initProducer(request)
      if (request.name !== undefined && response.error === undefined) newest.set(request.name, response)
      return response
    },

    async endTransaction(request) {
      const { name, producerId, epoch } = request.by
      const response = await requests.endTransaction(request)
      if (response.error !== undefined) return response
      const known = newest.get(name)
      // A fenced producer cannot have ended the current transaction, so the cleanup must still abort it.
      if (known?.producerId !== producerId || known.epoch !== epoch) return response
      unfinished.delete(name)
      newest.set(name, { ...known, ...response })
      return response
    },
  }
}
