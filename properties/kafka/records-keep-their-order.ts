import { type Always, always, type Where } from "../../src/engine/index.ts"
import type { Entry } from "../../src/model/broker/index.ts"
import { QuorateError } from "../../src/support/errors.ts"
import { copyOf, guaranteedBelow, type KafkaCluster, storedPartitions } from "./stored-partitions.ts"

/** Kafka does not guarantee this for every producer, so it is checked only on request. */
export const recordsKeepTheirOrder: Always<KafkaCluster> = always({
  name: "records-keep-their-order",
  says: "Below a leader's high watermark, a single producer's records are in the order first sent, unless an in-sync replica lost data on disk. Duplicates are exempt",
  cites: ["kafka.produce-retry", "kafka.produce-timeout"],
  broken(state) {
    // A record without a sequence number does not name its producer.
    if (Object.keys(state.clients).length > 1)
      throw new QuorateError("USAGE", "records-keep-their-order needs a single producer: set kafka.clients to 1")
    for (const stored of storedPartitions(state)) {
      const end = guaranteedBelow(state, stored)
      for (const broker of stored.replicas) {
        const replica = copyOf(state, stored, broker)
        const where = replica?.leadership ? overtaken(state, replica.log, Math.min(replica.highWatermark, end)) : null
        if (where !== null) return { partition: stored.partition, broker, ...where }
      }
    }
    return null
  },
})

/** The first record that comes after a later one. A second copy does not count, even if retention has deleted the first. */
function overtaken({ history }: KafkaCluster, log: readonly (Entry | null)[], end: number): Where | null {
  const seen: number[] = []
  for (const [offset, entry] of log.slice(0, end).entries()) {
    if (entry === null || entry.content !== undefined || seen.includes(entry.value)) continue
    const after = seen.at(-1) ?? 0
    if (entry.value >= after) seen.push(entry.value)
    else if (log[0] !== null || !history.deletedRecords?.includes(entry.value))
      return { record: entry.value, offset, after }
  }
  return null
}
