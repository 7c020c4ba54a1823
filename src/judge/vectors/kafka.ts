import { newRandom } from "./random.ts"
import type { Vector, VectorOptions } from "./vector.ts"

const partitions = ["vectors-0", "vectors-1"]

/** A record as an idempotent producer has numbered it, and its offset. */
interface Numbered {
  readonly partition: string
  readonly value: string
  readonly sequence: number
  readonly offset: number
}

/**
 * Requests to two empty partitions, one after another. Records are sent with acks=all, so restarts lose none, and every
 * request has exactly one right answer.
 */
export function* kafkaVectors({ seed, steps }: VectorOptions): Iterable<Vector> {
  const random = newRandom(seed)
  const logs = new Map(partitions.map((partition) => [partition, [] as string[]]))
  const sequences = new Map<string, number>()
  let last: Numbered | undefined
  for (let step = 1; step <= steps; step += 1) {
    const partition = partitions[random.below(partitions.length)] as string
    const log = logs.get(partition) as string[]
    const request = { process: 1 + random.below(2), partition }
    const drawn = random.below(20)
    if (drawn === 0) yield { fault: "restart", of: random.below(2) === 0 ? "leader" : "follower" }
    else if (drawn < 6)
      yield {
        ...request,
        f: "fetch",
        offset: 0,
        final: true,
        allowed: [{ type: "ok", records: log.map((value, offset) => [offset, value]) }],
      }
    else if (drawn < 8) yield { ...request, f: "offsets", at: "latest", allowed: [{ type: "ok", offset: log.length }] }
    else if (drawn < 10 && last !== undefined) {
      // The record is in the log already, so that a producer that sends it again learns its offset.
      const { offset, ...again } = last
      yield { process: 0, f: "produce", acks: "all", producer: 0, ...again, allowed: [{ type: "ok", offset }] }
    } else {
      const record = { value: `r${step}`, acks: "all" }
      const allowed = [{ type: "ok", offset: log.length }] as const
      if (drawn < 14) {
        const sequence = sequences.get(partition) ?? 0
        sequences.set(partition, sequence + 1)
        last = { partition, value: record.value, sequence, offset: log.length }
        yield { process: 0, f: "produce", partition, ...record, producer: 0, sequence, allowed }
      } else yield { ...request, f: "produce", ...record, allowed }
      log.push(record.value)
    }
  }
}
