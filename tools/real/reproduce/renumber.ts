// A model may have only some partitions of a deployed topic, under their original numbers, which `partitionIds` lists.
// The real servers of a replay number a topic's partitions from 0, so this renames them in the trace.

import { propertiesByName } from "../../../src/formats/spec/system.ts"
import type { Trace } from "../../../src/formats/trace/read.ts"
import { partitionName } from "../../../src/model/broker/index.ts"
import { partitionAt } from "../../../src/model/broker/partition-ids.ts"
import { partitionsAtMost, type TopicConfig } from "../../../src/model/broker/topics-config.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { partAt } from "../../../src/support/validate.ts"

/** The same trace without `partitionIds`, and a note if a name has changed. */
export function renumberPartitions(trace: Trace): { readonly trace: Trace; readonly notes: readonly string[] } {
  const topics = Object.entries(
    (partAt(trace.config, ["kafka", "topics"]) ?? {}) as Readonly<Record<string, TopicConfig>>,
  )
  if (topics.every(([, { partitionIds }]) => partitionIds === undefined)) return { trace, notes: [] }
  const pairs = topics.flatMap(([name, topic]) =>
    upTo(partitionsAtMost(topic)).map(
      (count) => [partitionAt(name, topic, count - 1), partitionName(name, count - 1)] as const,
    ),
  )
  const names = new Map(pairs.filter(([real, own]) => real !== own))
  const rename = <Data>(data: Data): Data =>
    JSON.parse(JSON.stringify(data, (key, value) => (key === "partitionIds" ? undefined : (names.get(value) ?? value))))
  const { system } = trace
  const config = rename(trace.config)
  const property = propertiesByName(system, config).find(({ name }) => name === trace.property.name) ?? trace.property
  const renamed = [...names].map(([real, own]) => `${real} is ${own}`).join(", ")
  return {
    trace: { ...trace, config, data: rename(trace.data), model: system.model(config), property },
    notes: renamed === "" ? [] : [`On the real servers, ${renamed}.`],
  }
}
