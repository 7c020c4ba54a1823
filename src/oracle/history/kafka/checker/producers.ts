import type { Place } from "../../checker.ts"
import type { Line } from "../../read/line.ts"
import { fateOf } from "../answers.ts"
import { type KafkaEvent, valuesOf } from "../events.ts"
import { acknowledge } from "./acknowledgements.ts"
import { type Batch, isIdempotent, isRefused, type Transaction } from "./facts.ts"
import { type Cluster, checkLength, type Partition, partitionOf } from "./partition.ts"

/** Follows what producers send, and what they are answered. */
export interface Producers {
  sends(request: Line<KafkaEvent>, transaction: Transaction | undefined): void
  isAnswered(answer: Line<KafkaEvent>, by: Place): void
}

export function newProducers(cluster: Cluster): Producers {
  /** By the line of the request. */
  const waiting = new Map<number, Batch>()
  /** The batches of idempotent producers, by partition and numbers. */
  const numbered = new Map<string, Batch>()
  /** Batches that share their numbers with other records. A broker takes one for the other, so their responses say nothing. */
  const confused = new Set<Batch>()
  const reused = new Set<string>()

  function batchOf(partition: Partition, line: Line<KafkaEvent>, transaction: Transaction | undefined): Batch {
    const { producer, sequence } = line.event
    if (!isIdempotent(line.event)) return added(partition, line, { transaction, mayRepeat: cluster.settings.retries })
    const key = `${partition.name} ${producer?.id} ${producer?.epoch} ${sequence}`
    const known = numbered.get(key)
    const first = known === undefined || isRefused(known) ? undefined : known
    const repeated = first !== undefined && hasValues(first, valuesOf(line.event)) ? first : undefined
    // A new topic of the same name knows no producers.
    const deletion = first && partition.deletions.findLast(([number]) => number > first.sentAt)
    if (repeated !== undefined && deletion === undefined) return repeated
    const batch = added(partition, line, { transaction, mayRepeat: false }, repeated)
    if ((first === undefined && !reused.has(key)) || deletion?.[1] !== undefined) numbered.set(key, batch)
    else {
      confused.add(first ?? batch).add(batch)
      reused.add(key)
      if (repeated !== undefined) repeated.likeness = "alike"
      cluster.notes.count("reusedNumbers")
    }
    return batch
  }

  return {
    sends(line, transaction) {
      const batch = batchOf(partitionOf(cluster, line.event.partition as string), line, transaction)
      batch.requests += 1
      if (line.event.acks !== "0") waiting.set(line.number, batch)
    },
    isAnswered(line, by) {
      const batch = waiting.get(by[0])
      if (batch === undefined) return
      waiting.delete(by[0])
      const { partition: name, acks } = (line.request as Line<KafkaEvent>).event
      const partition = partitionOf(cluster, name as string)
      const fate = fateOf(line)
      if (!batch.isWritten) batch.place = by
      if (fate === "not written" && !batch.mayRepeat) batch.refusals += 1
      if (isRefused(batch)) partition.refused += batch.values.length
      if (fate !== "written" || confused.has(batch)) return
      batch.isWritten = true
      const { type, offset: given, ifCommitted } = line.event
      // DUPLICATE_SEQUENCE_NUMBER says that the batch is written, but not where.
      const offset = type === "ok" ? given : undefined
      if (batch.transaction !== undefined) batch.transaction.written ??= by
      const stays = acks === "all" && !cluster.settings.uncleanElection
      if (stays && ifCommitted !== true) acknowledge(cluster, partition, batch, offset, by)
      else {
        if (batch.durability !== "given") batch.claimed = offset
        if (offset !== undefined) checkLength(cluster, partition, offset + batch.values.length, by)
        if (stays) batch.durability ??= "if committed"
      }
    },
  }
}

const hasValues = ({ values }: Batch, others: readonly string[]): boolean =>
  values.length === others.length && values.every((value, index) => value === others[index])

/** A new batch. If it repeats one, it may lie wherever that can. */
function added(
  partition: Partition,
  { number, event }: Line<KafkaEvent>,
  { transaction, mayRepeat }: Pick<Batch, "transaction" | "mayRepeat">,
  repeated?: Batch,
): Batch {
  const { process, producer, sequence, input } = event
  const values = valuesOf(event)
  const batch: Batch = {
    request: { process, producer, sequence, input },
    values,
    sentAt: repeated?.sentAt ?? number,
    after: repeated === undefined ? partition.log.marks.at(-1) : undefined,
    transaction,
    place: [number],
    requests: 0,
    refusals: 0,
    mayRepeat,
    likeness: undefined,
    isWritten: false,
    durability: undefined,
    claimed: undefined,
    entries: values.map(() => undefined),
  }
  partition.batches.push(batch)
  partition.sent += values.length
  transaction?.batches.push(batch)
  return batch
}
