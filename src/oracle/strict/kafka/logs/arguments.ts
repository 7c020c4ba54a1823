import * as fc from "fast-check"
import type { Steps } from "../../core/exchange.ts"
import { type Command, command, oneOf } from "../../core/feature.ts"
import { type Partition, partitionAt, type State } from "../state.ts"

export const recordCount = fc.integer({ min: 1, max: 3 })

export const isolation = oneOf("read_uncommitted", "read_committed")

/** Most commands work on the first partition, so that its log grows. The last choice is one that was added. */
const partition = oneOf(0, 0, 0, 0, 1, 1, 2)

/** A command about one partition. It does nothing while the topic is deleted. */
export function onPartition<Arguments extends { readonly [name: string]: string | number | boolean }>(
  weight: number,
  takes: { readonly [name in keyof Arguments]: fc.Arbitrary<Arguments[name]> },
  play: (partition: Partition, given: Arguments, state: State) => Steps<unknown>,
): Command<State> {
  type Given = Arguments & { readonly partition: number }
  return command<State, Given>(weight, { partition, ...takes } as never, function* (state, given) {
    const chosen = partitionAt(state, given.partition)
    if (chosen !== undefined) yield* play(chosen, given, state)
  })
}
