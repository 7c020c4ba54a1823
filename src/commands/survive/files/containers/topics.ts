import type { ConfiguredTopic } from "../setting.ts"
import type { Reading } from "./reading.ts"

/** The list `name:partitions:copies:policy` of wurstmeister's `create-topics.sh`, and of Debezium's entry point. */
export function topicsOf(reading: Reading): readonly ConfiguredTopic[] {
  const { family } = reading.image
  const list = reading.variable(family === "debezium" ? "CREATE_TOPICS" : "KAFKA_CREATE_TOPICS")
  if (list === undefined) return []
  const { file, line, name: written } = list
  if (family !== "wurstmeister" && family !== "debezium" && family !== "unknown") {
    reading.note(`${written} has no effect: ${reading.image.title} does not read it`, list)
    return []
  }
  const separator = reading.variable("KAFKA_CREATE_TOPICS_SEPARATOR")?.value ?? ","
  const items = list.value
    .split(separator)
    .flatMap((part) => part.split(/\s+/))
    .filter((item) => item !== "")
  const topics = items.flatMap((item) => {
    const [, name, value, policy] = /^([^:]+):[^:]+:([1-9]\d*)(?::([^:]*)|$)/.exec(item) ?? []
    if (name === undefined || value === undefined) return []
    const source = { written, file, line }
    return {
      name,
      file,
      line,
      replicationFactor: { name: "replication.factor", value, ...source },
      ...(policy && { cleanupPolicy: { name: "cleanup.policy", value: policy, ...source } }),
    }
  })
  if (topics.length < items.length)
    reading.doubt("unseen", `${written} has topics with an unknown replication factor. They are not checked`, list)
  return topics
}
