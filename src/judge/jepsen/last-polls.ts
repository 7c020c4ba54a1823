import type { Shown } from "./log-events.ts"

/** A consumer that went to the start of its partitions, and what it has polled since. */
interface Reading {
  readonly from: number
  to: number
  isAtEnd: boolean
  readonly records: Map<string, (readonly [number, unknown])[]>
}

/** All that a consumer read of a partition, up to its end. */
interface WholeRead extends Shown {
  readonly process: string
  /** The numbers of the first and the last operation. */
  readonly from: number
  readonly to: number
}

/**
 * Finds the consumers that read everything at the end of a test. Jepsen lets each one go to the start of all partitions and
 * poll until it has seen every offset that is known. A consumer whose last poll is empty did not get so far, and there is
 * no more to read.
 */
export function newLastPolls() {
  const readings = new Map<string, Reading>()
  return {
    /** A record was sent, so that nobody before has read everything. */
    sent: () => readings.clear(),
    assigned(process: string, partitions: readonly string[], number: number): void {
      const records = new Map(partitions.map((partition) => [partition, []]))
      readings.set(process, { from: number, to: number, isAtEnd: false, records })
    },
    /** The process does something else, or nobody knows what it has polled. */
    interrupted: (process: string) => readings.delete(process),
    polled(process: string, shown: readonly Shown[], number: number): void {
      const reading = readings.get(process)
      if (reading === undefined) return
      reading.to = number
      reading.isAtEnd = shown.length === 0
      for (const { partition, records } of shown) reading.records.get(partition)?.push(...records)
    },
    wholeReads: (): readonly WholeRead[] =>
      [...readings].flatMap(([process, { from, to, isAtEnd, records }]) =>
        isAtEnd ? [...records].map(([partition, read]) => ({ process, from, to, partition, records: read })) : [],
      ),
  }
}
