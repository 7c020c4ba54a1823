// The exactly-once rule for applications that consume, transform and produce in transactions. It applies if the produce
// requests of a history name the `input` record from which each output was derived.

import { groupBy } from "../../../../../support/collections.ts"
import { isAborted, isCommitted, isRefused, type ObservedBatch } from "../facts.ts"
import type { ObservedGroupOffsets } from "../groups.ts"
import type { KafkaCheckerState } from "../partition.ts"
import { deletedBelow } from "../record-deletions.ts"
import type { SortedLog } from "./sorted.ts"

const property = "processed-once"

/** The requests that name an input, by the partition of that input. Outside transactions, Kafka guarantees nothing of them. */
export const groupOutputs = ({
  partitions,
}: KafkaCheckerState): ReadonlyMap<string | undefined, readonly ObservedBatch[]> =>
  groupBy(
    [...partitions.values()].flatMap(({ batches }) => batches.filter((one) => one.request.input && one.transaction)),
    ({ request }) => request.input?.partition,
  )

const inputOf = ({ request }: ObservedBatch): number => request.input?.offset as number

/** Whether a committed batch is known to be in the log: it was acknowledged, or a record that was read is certain to be its own. */
const isVisible = (batch: ObservedBatch): boolean =>
  isCommitted(batch.transaction) &&
  (batch.durability !== undefined || batch.entries.some((one) => one?.batch === batch))

const mayBeVisible = (batch: ObservedBatch): boolean =>
  !isRefused(batch) && !(batch.transaction && isAborted(batch.transaction))

/**
 * No two committed transactions have outputs of one input, and no input below the final offset of the group is without one.
 * With `reset: latest`, the group may have begun at the first input that has an output.
 */
export function checkProcessing(
  { violations, settings }: KafkaCheckerState,
  { partition, visible }: SortedLog,
  outputs: readonly ObservedBatch[],
  offsets: readonly ObservedGroupOffsets[],
): void {
  const part = partition.name
  const byInput = groupBy(outputs, inputOf)
  for (const batches of byInput.values()) {
    const [first, ...others] = batches.filter(isVisible)
    const second = others.find(({ transaction }) => transaction !== first?.transaction)
    if (first === undefined || second === undefined) continue
    violations.add({
      property,
      part,
      matters: [first, second].flatMap((one) => [one.place, one.transaction?.outcome?.by]),
    })
  }
  const writers = new Set(outputs.map(({ transaction }) => transaction))
  const first =
    settings.reset === "earliest"
      ? 0
      : outputs.filter(isVisible).reduce((least, one) => Math.min(least, inputOf(one)), Number.POSITIVE_INFINITY)
  for (const { commits, fetched } of offsets) {
    const final = fetched.findLast(({ isFinal }) => isFinal)
    if (final === undefined || !commits.some(({ transaction }) => transaction && writers.has(transaction))) continue
    const skipped = visible.find(
      ({ offset }) =>
        offset >= Math.max(first, deletedBelow(partition, final.by)) &&
        offset < final.offset &&
        byInput.get(offset)?.some(mayBeVisible) !== true,
    )
    if (skipped === undefined) continue
    const aborted = byInput.get(skipped.offset)?.at(-1)
    const matters = [skipped.by, aborted?.place, aborted?.transaction?.outcome?.by, final.by]
    violations.add({
      property,
      part,
      offset: skipped.offset,
      matters,
      allowed: `an offset up to ${skipped.offset}, which has no output`,
    })
  }
}
