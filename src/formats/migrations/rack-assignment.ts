// Up to 0.6.0, KRaft's racks gave the later partitions of a topic other brokers than Kafka does. A stored run keeps those.

import { isRecord } from "../../support/collections.ts"
import { partAt } from "../../support/validate.ts"
import { withValue } from "../spec/profiled-config.ts"

/**
 * Sets `racksAdvanceTogether`, which selects that former assignment, in a trace or a saved incident of format 1.
 * Quorate wrote their keys as nested maps, so dotted keys need no handling.
 */
export function keepRackAssignment<Data>(data: Data): Data {
  const topics = partAt(data, ["config", "kafka", "topics"])
  const hasRacks = partAt(data, ["model"]) === "kraft" && partAt(data, ["config", "kafka", "racks"]) !== undefined
  const hasSeveral = (topic: unknown): boolean =>
    Number(partAt(topic, ["expandsTo"]) ?? partAt(topic, ["partitions"])) > 1
  if (!hasRacks || !isRecord(topics) || !Object.values(topics).some(hasSeveral)) return data
  return withValue(data, ["config", "kafka", "racksAdvanceTogether"], true) as Data
}
