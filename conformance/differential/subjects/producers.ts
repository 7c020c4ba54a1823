import fc from "fast-check"
import type { WireBatch } from "../../../src/wire/kafka/records/batch.ts"
import type { Versions } from "../pair.ts"
import { mostly } from "../subject.ts"
import { type BatchPlan, batchPlan, bytesOf } from "./batches.ts"
import { type Logs, produce, type Write, writeChoices } from "./logs.ts"

export interface Identity {
  readonly producerId: bigint
  readonly producerEpoch: number
}

export const nobody: Identity = { producerId: -1n, producerEpoch: -1 }

/** A run with two producers. */
export interface Producers extends Logs {
  readonly identities: Identity[]
  /** The batches that were written, by identity and partition. */
  readonly written: Map<string, readonly Numbered[]>
}

type Numbered = Readonly<Record<"sequence" | "count", number>>

export interface Sender {
  readonly producer: number
  /** The distance from the producer's epoch. */
  readonly epoch: number
  readonly isMadeUp: boolean
}

export const senderChoices = {
  producer: fc.constantFrom(0, 0, 1),
  epoch: mostly(0, -1, -1, -2, 1),
  isMadeUp: mostly(false, false, false, true),
}

export function identityOf({ identities }: Producers, { producer, epoch, isMadeUp }: Sender): Identity {
  const { producerId, producerEpoch } = identities[producer] ?? nobody
  return { producerId: isMadeUp ? 2n ** 40n : producerId, producerEpoch: Math.max(0, producerEpoch + epoch) }
}

export interface NumberedWrite extends Sender, Write {
  readonly batch: BatchPlan
  /** Sends the numbers of an earlier batch again: 1 is the last one. */
  readonly repeats: number
  readonly gap: number
}

export const numberedChoices = {
  ...senderChoices,
  ...writeChoices,
  acks: mostly(-1, -1, 1, 2),
  batch: batchPlan,
  repeats: mostly(0, 1, 1, 2, 5, 6),
  gap: mostly(0, 1, -1, 2 ** 31 - 2),
}

/** Writes a batch with sequence numbers, and returns the partitions that took it. */
export async function produceNumbered(
  run: Producers,
  write: NumberedWrite,
  kind: WireBatch["kind"],
  versions?: Versions,
): Promise<number[]> {
  const { producerId: id, producerEpoch: epoch } = identityOf(run, write)
  const keyOf = (partition: number): string => `${id} ${epoch} ${partition}`
  const earlier = (partition: number): readonly Numbered[] => run.written.get(keyOf(partition)) ?? []
  function numbered(partition: number): Numbered {
    const { sequence = 0, count = 0 } = earlier(partition)[0] ?? {}
    return (
      earlier(partition)[write.repeats - 1] ?? {
        sequence: (sequence + count + write.gap) % 2 ** 31,
        count: write.batch.count,
      }
    )
  }
  function batchFor(partition: number): Buffer {
    const { sequence, count } = numbered(partition)
    return bytesOf({ ...write.batch, count }, { kind, producer: { id, epoch, sequence } })
  }
  const taken = await produce(run, write, batchFor, versions)
  for (const one of taken)
    if (!earlier(one).includes(numbered(one))) run.written.set(keyOf(one), [numbered(one), ...earlier(one)])
  return taken
}

/** Keeps the identity of a response, if it has one. */
export function adopt({ identities }: Producers, producer: number, response: Identity | undefined): void {
  if (response !== undefined && response.producerId >= 0) identities[producer] = response
}
