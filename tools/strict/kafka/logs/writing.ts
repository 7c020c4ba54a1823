// Sends an ordinary produce request, checks its offset, and appends the records to the oracle's copy of the log.

import type { ExchangeSteps, RuleExpectation } from "../../core/exchange.ts"
import { atLeast } from "../../core/pattern.ts"
import { convention, defineRules, guarantee, type StrictRule } from "../../core/rule.ts"
import { ask } from "../operations/index.ts"
import type { StrictBatch, StrictProduceRequest, StrictRecord } from "../operations/logs.ts"
import { append, recordsEnd, type StrictPartition } from "../state.ts"

export const writeRules = defineRules({
  "writes-are-appended": guarantee(
    "A valid batch is accepted, at an offset after all earlier records of its partition",
    "Kafka's UnifiedLog.append",
  ),
  "offsets-have-no-gaps": convention("A batch gets the next offset of its partition", "Kafka's UnifiedLog.append"),
})

/** What a write of a new batch must return. `exact` is the rule that a gap before it violates. */
export const expectAppended = (
  partition: StrictPartition,
  exact: StrictRule = writeRules["offsets-have-no-gaps"],
): readonly RuleExpectation<{ readonly offset: number }>[] => [
  [writeRules["writes-are-appended"], { offset: atLeast(recordsEnd(partition), partition.end) }],
  [exact, { offset: partition.end }],
]

function describeRecord({ key, value, headers }: StrictRecord): string {
  const quoted = (text: string | null): string => (text === "" ? '""' : String(text))
  const extras = [
    ...(key === null ? [] : [`key ${quoted(key)}`]),
    ...headers.map(([name, text]) => `header ${name}=${quoted(text)}`),
  ]
  return extras.length === 0 ? quoted(value) : `${quoted(value)} (${extras.join(", ")})`
}

/** "r1, r2 to partition 0" */
export const describeBatch = ({ partition, records }: StrictBatch): string =>
  `${records.map(describeRecord).join(", ")} to partition ${partition}`

/** Writes a batch without a producer id. `remark` ends the words of the request. */
export function* write(
  partition: StrictPartition,
  records: readonly StrictRecord[],
  how: Partial<StrictProduceRequest> = {},
  remark = "",
): ExchangeSteps {
  const request = { partition: partition.index, records, acks: "all", ...how } as const
  const says = `produce ${describeBatch(request)} with acks=${request.acks}${remark}`
  const { offset } = yield* ask("produce", request, { says, expect: expectAppended(partition), writes: true })
  if (offset !== undefined) append(partition, offset, records)
  if (request.acks !== "all") partition.mayLag = true
}
