import { groupBy } from "../../../support/collections.ts"
import { truncateLine } from "../../../support/text.ts"
import { type ConfiguredTopic, cleanerDefaults, type Setting } from "../files/setting.ts"
import { labelsOf } from "../kinds.ts"
import { canExist, type DowntimeLimit, internalTopicsOf, type Layout, type Topic } from "../layout.ts"
import type { Findings } from "./findings.ts"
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
function valueIn(setting: Setting | undefined, field: Field, findings: Findings, topic?: string): string | undefined {
  if (setting === undefined) return undefined
  const { name, value } = setting
  const { standard, valid, expected } = fields[field]
  if (!valid.test(value)) {
    findings.note(setting, `${name}: expected ${expected}, found ${truncateLine(value, 80)}. The default is assumed`)
    return undefined
  }
  if (value !== standard || !(topic || setting.suppliedBy))
    findings.take(setting, value, topic && `${name} of ${topic}`, topic)
  return value
}

/** The limits that the bug `returning-key` sets, shortest first. Each broker cleans by its own defaults, so the worst one counts. */
export function downtimeLimitsOf(
  layout: Layout,
  listed: ReadonlyMap<string, ConfiguredTopic>,
  brokers: readonly HasSettings[],
  findings: Findings,
): readonly DowntimeLimit[] {
  function reader(field: Field): (topic: Topic) => readonly string[] {
    const all = brokers.map((one) => valueIn(settingOf(one, cleanerDefaults[field]), field, findings))
    const defaults = [...new Set(all.map((value) => value ?? fields[field].standard))]
    return ({ name }) => {
      const own = name === null ? undefined : valueIn(listed.get(name)?.[field], field, findings, name)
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
