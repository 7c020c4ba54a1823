// What the settings of a topic ask of a produced batch. Each request needs them, so they are parsed once for each change.

import type { BatchConstraints } from "../wire/kafka/records/produced.ts"
import type { ServedSettings } from "./settings.ts"
import type { ServedTopic } from "./topic-index.ts"

interface TopicLimits extends Omit<BatchConstraints, "times"> {
  readonly settingsVersion: number
  /** How far the time of a record may lie before and after the broker's. Null if the broker sets the times. */
  readonly skew: readonly [beforeMs: number, afterMs: number] | null
}

const limitsByTopic = new WeakMap<ServedTopic, TopicLimits>()

export function readConstraints(settings: ServedSettings, topic: ServedTopic): BatchConstraints {
  let limits = limitsByTopic.get(topic)
  if (limits?.settingsVersion !== settings.version) {
    limits = parseLimits(settings, topic.name)
    limitsByTopic.set(topic, limits)
  }
  const { bytesMax, needsKeys, skew } = limits
  const now = Date.now()
  return { bytesMax, needsKeys, times: skew && [now - skew[0], now + skew[1]] }
}

function parseLimits(settings: ServedSettings, topic: string): TopicLimits {
  const setting = (name: string): string => settings.ofTopic(topic, name)
  // The largest long means that a direction has no limit of its own. Kafka 3 then applies the older setting for both directions.
  function limit(name: string): number {
    const own = Number(setting(name))
    return own < 2 ** 63 ? own : Number(setting("message.timestamp.difference.max.ms"))
  }
  return {
    settingsVersion: settings.version,
    bytesMax: Number(setting("max.message.bytes")),
    needsKeys: setting("cleanup.policy").includes("compact"),
    skew:
      setting("message.timestamp.type") === "LogAppendTime"
        ? null
        : [limit("message.timestamp.before.max.ms"), limit("message.timestamp.after.max.ms")],
  }
}
