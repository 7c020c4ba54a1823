// The feature `delete-records`: DeleteRecords must move the log start offset, and keep all later records.

import * as fc from "fast-check"
import type { ExchangeSteps, RuleExpectation } from "../../core/exchange.ts"
import type { StrictFeature } from "../../core/feature.ts"
import { FieldMatcher } from "../../core/pattern.ts"
import { convention, defineRules, guarantee } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import { isPlain, type KafkaCapabilities, requireApis, type StrictKafkaState, type StrictPartition } from "../state.ts"
import { onPartition } from "./arguments.ts"
import { settle } from "./ends.ts"
import { describeFetch, waits } from "./reading.ts"

const rules = defineRules({
  "only-earlier-records-are-deleted": guarantee(
    "DeleteRecords inside a log succeeds, and keeps the records from its offset on",
    "Kafka's Partition.deleteRecordsOnLeader",
  ),
  "logs-start-where-they-were-cut": convention(
    "After DeleteRecords a log starts at the given offset, even inside a batch; -1 means the high watermark",
    "Kafka's Partition.deleteRecordsOnLeader",
  ),
  "deleting-again-changes-nothing": convention(
    "DeleteRecords at or below the start of a log succeeds, and the start stays",
    "Kafka's UnifiedLog.maybeIncrementLogStartOffset",
  ),
  "deleting-beyond-the-end-is-refused": convention(
    "DeleteRecords beyond the high watermark gets OFFSET_OUT_OF_RANGE",
    "Kafka's UnifiedLog.maybeIncrementLogStartOffset",
  ),
  "deleted-records-are-gone": guarantee(
    "A fetch below the start of a log gets OFFSET_OUT_OF_RANGE, so that the consumer resets its position",
    "Kafka's UnifiedLog.checkLogStartOffset and FetchCollector.handleInitializeErrors",
  ),
})

type Expect = readonly RuleExpectation<{ readonly logStart: number }>[]

function* deleteBefore(partition: StrictPartition, offset: number, expect: Expect, writes: boolean): ExchangeSteps {
  const says = `delete the records of partition ${partition.index} before offset ${offset}`
  const { logStart } = yield* ask("deleteRecords", { partition: partition.index, offset }, { says, expect, writes })
  if (logStart !== undefined) partition.start = Math.max(partition.start, logStart)
}

/**
 * Deletes the records before `offset`, which must become the log start. `given` is the offset in the request, where -1 means the
 * high watermark.
 */
function* cut(partition: StrictPartition, offset: number, given = offset): ExchangeSteps {
  if (partition.mayLag || offset <= partition.start) return
  const keepsRest = new FieldMatcher(`${offset} or less`, offset, (start) => start <= offset)
  const expect: Expect = [
    [rules["only-earlier-records-are-deleted"], { logStart: keepsRest }],
    [rules["logs-start-where-they-were-cut"], { logStart: offset }],
  ]
  yield* deleteBefore(partition, given, expect, true)
}

export function* deleteAll(partition: StrictPartition): ExchangeSteps {
  yield* settle(partition)
  yield* cut(partition, partition.end, -1)
}

export const deleteRecordsFeature: StrictFeature<StrictKafkaState, KafkaCapabilities> = {
  name: "delete-records",
  rules,
  commands: {
    "delete-records": onPartition(2, { back: fc.nat(4) }, function* (partition, { back }) {
      yield* settle(partition)
      yield* cut(partition, partition.end - back)
    }),

    "delete-all-records": onPartition(1, {}, deleteAll),

    "delete-records-again": onPartition(2, { back: fc.nat(2) }, function* (partition, { back }) {
      // The last argument of `deleteBefore` is `writes`. This request must change nothing, so the run can go on after a wrong response.
      const { start } = partition
      const expect: Expect = [[rules["deleting-again-changes-nothing"], { logStart: start }]]
      if (start > 0) yield* deleteBefore(partition, Math.max(0, start - back), expect, false)
    }),

    "delete-records-beyond-the-end": onPartition(1, {}, function* (partition) {
      const expect: Expect = [[rules["deleting-beyond-the-end-is-refused"], { error: "OFFSET_OUT_OF_RANGE" }]]
      if (isPlain(partition)) yield* deleteBefore(partition, partition.end + 1, expect, true)
    }),

    "fetch-deleted-records": onPartition(2, {}, function* ({ index, start }) {
      if (start === 0) return
      const request = {
        partition: index,
        offset: start - 1,
        isolation: "read_uncommitted",
        wait: waits.forNothing,
      } as const
      yield* ask("fetch", request, {
        says: describeFetch(request),
        expect: [[rules["deleted-records-are-gone"], { error: "OFFSET_OUT_OF_RANGE" }]],
      })
    }),
  },
  uses: ["produce", "fetch", "offsets", "earliest-offset"],
  lacks: requireApis("Produce", "DeleteRecords"),
}
