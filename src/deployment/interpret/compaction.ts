// Computes how long a broker may stay down before its replicas of compacted topics can miss a tombstone, which depends
// on `delete.retention.ms`.

import { groupBy } from "../../support/collections.ts"
import { truncateLine } from "../../support/text.ts"
import { type ConfiguredTopic, cleanerDefaults, type InputSetting } from "../files/setting.ts"
import { type ClusterLayout, type ClusterTopic, canExist, type DowntimeLimit, internalTopicsOf } from "../layout.ts"
import { labelsOf } from "../topic-classes.ts"
import type { Interpretation } from "./interpretation.ts"
import { type HasSettings, settingOf } from "./values.ts"

const fields = {
  cleanupPolicy: {
    standard: "delete",
    valid: /^[[\s]*((compact|delete)[\s,\]]*)*$/,
    expected: "compact, delete or both",
  },
  deleteRetention: { standard: "86400000", valid: /^\s*\d{1,19}\s*$/, expected: "a number of milliseconds" },
}
type Field = keyof typeof fields

/** No verdict depends on these settings, so an invalid one gets a note instead of an error. */
function readValue(
  setting: InputSetting | undefined,
  field: Field,
  interpretation: Interpretation,
  topic?: string,
): string | undefined {
  if (setting === undefined) return undefined
  const { name, value } = setting
  const { standard, valid, expected } = fields[field]
  if (!valid.test(value)) {
    interpretation.note(
      setting,
      `${name}: expected ${expected}, found ${truncateLine(value, 80)}. The default is assumed`,
    )
    return undefined
  }
  // The report lists a value as read, unless it only repeats Kafka's default in a topic or in the defaults of an image.
  if (value !== standard || !(topic || setting.suppliedBy))
    interpretation.take(setting, value, topic && `${name} of ${topic}`, topic)
  return value
}

/**
 * Groups the replicated, compacted topics by their `delete.retention.ms`, shortest first. A replica that is away for
 * longer can miss a tombstone, and bring a deleted key back (the known bug `returning-key`). Each broker cleans by its
 * own defaults, so the worst one counts.
 */
export function computeDowntimeLimits(
  layout: ClusterLayout,
  listed: ReadonlyMap<string, ConfiguredTopic>,
  brokers: readonly HasSettings[],
  interpretation: Interpretation,
): readonly DowntimeLimit[] {
  function reader(field: Field): (topic: ClusterTopic) => readonly string[] {
    const all = brokers.map((one) => readValue(settingOf(one, cleanerDefaults[field]), field, interpretation))
    const defaults = [...new Set(all.map((value) => value ?? fields[field].standard))]
    return ({ name }) => {
      const own = name === null ? undefined : readValue(listed.get(name)?.[field], field, interpretation, name)
      return own === undefined ? defaults : [own]
    }
  }
  const policiesOf = reader("cleanupPolicy")
  const retentionsOf = reader("deleteRetention")
  const internal = Object.values(internalTopicsOf(layout)).flat()
  const compacted = layout.topics.filter((topic) => policiesOf(topic).some((policy) => policy.includes("compact")))
  const replicated = [...new Set([...compacted, ...internal])].filter(
    (topic) => topic.replicationFactor > 1 && canExist(layout, topic),
  )
  return [...groupBy(replicated, (topic) => Math.min(...retentionsOf(topic).map(Number)))]
    .map(([ms, topics]) => ({
      ms,
      topics: labelsOf(topics),
      isDefault: `${ms}` === fields.deleteRetention.standard && topics.every((topic) => internal.includes(topic)),
    }))
    .sort((a, b) => a.ms - b.ms)
}
