// The feature `fetch`: its commands read from random offsets, beyond the end, and from missing partitions. reading.ts
// computes what an ordinary fetch must return.

import * as fc from "fast-check"
import type { ExchangeSteps } from "../../core/exchange.ts"
import { command, oneOf, type StrictFeature } from "../../core/feature.ts"
import { defineRules, guarantee } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import { isPlain, type KafkaCapabilities, requireApis, type StrictKafkaState } from "../state.ts"
import { isolation, onPartition } from "./arguments.ts"
import { followingCommands, followingRules } from "./following.ts"
import { readRules } from "./read-rules.ts"
import { describeFetch, read, waits } from "./reading.ts"
import { isUnknown } from "./refused-writes.ts"
import { fetchFromSeveral, severalReadRules } from "./several.ts"

const rules = defineRules({
  "fetches-beyond-the-end-are-refused": guarantee(
    "A fetch beyond the end of a log gets OFFSET_OUT_OF_RANGE, so that the consumer resets its position",
    "Kafka's LocalLog.read and FetchCollector.handleInitializeErrors",
  ),
})

/** Fetches from the first partition that does not exist. */
export function* readMissing({ partitions }: StrictKafkaState): ExchangeSteps {
  const partition = partitions?.length ?? 0
  const request = { partition, offset: 0, isolation: "read_uncommitted", wait: waits.forNothing } as const
  yield* ask("fetch", request, {
    says: `fetch partition ${partition}${partitions === undefined ? " of the deleted topic" : ", which does not exist"}`,
    expect: [isUnknown],
  })
}

/** The limits of a fetch in bytes, where 0 is none. A batch of one small record has about 70 bytes. */
const limits = oneOf(0, 0, 0, 1, 1, 100, 200)

export const fetchFeature: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "fetch",
  rules: { ...readRules, ...rules, ...severalReadRules, ...followingRules },
  commands: {
    // `back` counts from the end of the log, and a `limit` of 0 is none.
    fetch: onPartition(8, { back: fc.nat(8), isolation, limit: limits }, (partition, { back, isolation, limit }) =>
      read(partition, Math.max(partition.start, partition.end - back), isolation, limit || undefined),
    ),

    "fetch-beyond-the-end": onPartition(1, { isolation }, (partition, { isolation }) => {
      // Another server may use more offsets for a transaction than the oracle knows of, so this then goes far beyond the end.
      const offset = partition.end + (isPlain(partition) ? 1 : 1000)
      const request = { partition: partition.index, offset, isolation, wait: waits.forNothing }
      return ask("fetch", request, {
        says: `${describeFetch(request)}, beyond its end`,
        expect: [[rules["fetches-beyond-the-end-are-refused"], { error: "OFFSET_OUT_OF_RANGE" }]],
      })
    }),

    "fetch-from-a-missing-partition": command(1, {}, readMissing),
    "fetch-from-several": fetchFromSeveral,
    ...followingCommands,
  },
  uses: ["produce", "produce-with-acks-1", "produce-compressed", "produce-shaped"],
  lacks: requireApis("Produce", "Fetch"),
}
