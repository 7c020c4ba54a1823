import { type Followed, follow } from "../../../../src/oracle/history/follow/index.ts"
import { kafkaDefinition } from "../../../../src/oracle/history/kafka/definition.ts"
import type { KafkaEvent } from "../../../../src/oracle/history/kafka/events.ts"
import { type History, historyOf } from "../../../../src/oracle/history/read/history.ts"
import { readLines } from "../../../../src/oracle/history/read/lines-in.ts"
import type { SmallHistory } from "./history.ts"

export const withHeader = ({ config, events }: SmallHistory): History =>
  historyOf([{ format: "quorate-history/1", system: "kafka", config }, ...events])

/** Whether the model can show a history of the partition `t-0`. */
export function followedByModel(history: SmallHistory, observer = kafkaDefinition.observer): Followed {
  const { settings, model, end } = kafkaDefinition
  const rules = settings.parse(history.config)
  const lines = [...readLines<KafkaEvent>(kafkaDefinition, withHeader(history))]
  const offsets = lines.flatMap(({ event }) => [
    event.offset ?? 0,
    event.highWatermark ?? 0,
    ...(event.records ?? []).map(([offset]) => offset),
  ])
  const all = [...lines, { number: lines.length + 2, event: end }]
  return follow(model(rules), all, observer(rules, "t-0", Math.max(0, ...offsets) + 1), { statesMax: 2_000 }).verdict
}
