// What all concurrent Kafka clients share: their assignment, and the loop that runs their steps.

import { setTimeout as sleep } from "node:timers/promises"
import * as fc from "fast-check"
import type { TopicPartitionName } from "../../../../wire/recorder/kafka/calls/call.ts"
import { generateForever } from "../../../concurrent/random.ts"

/**
 * Milliseconds to wait after a failed step. The wait doubles, so that an outage does not fill the history with errors.
 */
const backoff = { first: 100, max: 800 }

/** The features of the first phase that clients use beside writing and reading. */
export interface KafkaFeatureFlags {
  readonly offsets: boolean
  readonly metadata: boolean
  readonly idempotence: boolean
  readonly transactions: boolean
  readonly committedOffsets: boolean
}

/** What one client works on. */
export interface KafkaClientWork {
  readonly seed: number
  readonly partitions: readonly TopicPartitionName[]
  readonly uses: KafkaFeatureFlags
  /** The work ends soon after this says so. */
  readonly isOver: () => boolean
}

/** The number of records in a batch. */
export const batchSize = fc.integer({ min: 1, max: 3 })

/**
 * Runs generated steps until the work is over. `run` returns false if its step failed. The loop then continues, but
 * waits longer after each failure in a row.
 */
export async function repeat<Step>(
  { seed, isOver }: KafkaClientWork,
  steps: fc.Arbitrary<Step>,
  run: (step: Step) => Promise<boolean>,
): Promise<void> {
  let delay = backoff.first
  for (const [step, pause] of generateForever(fc.tuple(steps, fc.integer({ min: 5, max: 60 })), seed)) {
    if (isOver()) return
    await sleep(pause)
    if (await run(step)) delay = backoff.first
    else {
      await sleep(delay)
      delay = Math.min(2 * delay, backoff.max)
    }
  }
}
