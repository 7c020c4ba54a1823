// The generated arguments that the commands about a partition's log share.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { command, oneOf, type StrictCommand } from "../../core/feature.ts"
import { partitionAt, type StrictKafkaState, type StrictPartition } from "../state.ts"

export const recordCount = fc.integer({ min: 1, max: 3 })

export const isolation = oneOf("read_uncommitted", "read_committed")

/**
 * Most commands work on the first partition, so that its log grows. A topic begins with two partitions, so 2 means one that was
 * added, or else wraps around.
 */
const partition = oneOf(0, 0, 0, 0, 1, 1, 2)

/** A command about one partition. It does nothing while the topic is deleted. */
export function onPartition<Arguments extends { readonly [name: string]: string | number | boolean }>(
  weight: number,
  takes: { readonly [name in keyof Arguments]: fc.Arbitrary<Arguments[name]> },
  run: (partition: StrictPartition, given: Arguments, state: StrictKafkaState) => ExchangeSteps<unknown>,
): StrictCommand<StrictKafkaState> {
  type Given = Arguments & { readonly partition: number }
  return command<StrictKafkaState, Given>(weight, { partition, ...takes } as never, function* (state, given) {
    const chosen = partitionAt(state, given.partition)
    if (chosen !== undefined) yield* run(chosen, given, state)
  })
}
