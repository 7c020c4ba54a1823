import type { Chance } from "./chance.ts"
import type { Batch } from "./cluster.ts"

/** The batches of one history. Some histories have idempotent producers, several records in a batch, or repeated values. */
export function newBatches({ below, oneIn, oneOf }: Chance): () => Batch {
  const [isIdempotent, hasBatches, repeatsValues, repeatsNumbers] = [2, 3, 8, 6].map(oneIn)
  const producers = [7, "4611686018427387905"].map((id) => ({ id, epoch: 0, next: oneIn(4) ? 5 : 0 }))
  const numbered: Batch[] = []
  let count = 0

  function nextValue(): string {
    count += 1
    return `r${repeatsValues ? 1 + below(2) : count}`
  }

  return () => {
    if (numbered.length > 0 && oneIn(3)) {
      const again = oneOf(numbered)
      return repeatsNumbers ? { ...again, values: again.values.map(nextValue) } : again
    }
    const values = Array.from({ length: hasBatches ? 1 + below(2) : 1 }, nextValue)
    if (!isIdempotent || oneIn(5)) return { values }
    const producer = oneOf(oneIn(3) ? producers : producers.slice(0, 1))
    if (oneIn(5)) Object.assign(producer, { epoch: producer.epoch + 1, next: 0 })
    const batch = { values, producer: { id: producer.id, epoch: producer.epoch }, sequence: producer.next }
    producer.next += values.length
    numbered.push(batch)
    return batch
  }
}
