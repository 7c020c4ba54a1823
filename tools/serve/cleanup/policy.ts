import type { ServedSettings } from "../settings.ts"

/** What the settings of a topic say about its old records. Infinity stands for no limit. */
export interface LogCleanupPolicy {
  readonly compacts: boolean
  readonly deletes: boolean
  readonly segmentBytes: number
  readonly segmentMs: number
  readonly dirtyRatio: number
  readonly minLagMs: number
  readonly maxLagMs: number
  readonly deleteRetentionMs: number
  readonly retentionMs: number
  readonly retentionBytes: number
}

/**
 * The limit for `delete.retention.ms`, which is over 30,000 years. A cleaned batch stores its timestamps as differences
 * from its delete horizon, so the horizon must stay small enough to be an exact number.
 */
const horizonMsMax = 2 ** 50

export function readCleanupPolicy(settings: ServedSettings, topic: string): LogCleanupPolicy {
  const number = (name: string): number => Number(settings.ofTopic(topic, name))
  const limit = (name: string): number => (number(name) < 0 ? Infinity : number(name))
  const policy = settings.ofTopic(topic, "cleanup.policy")
  const compacts = policy.includes("compact")
  const maxLagMs = number("max.compaction.lag.ms")
  return {
    compacts,
    deletes: policy.includes("delete"),
    segmentBytes: number("internal.segment.bytes") || number("segment.bytes"),
    segmentMs: Math.min(number("segment.ms"), compacts ? maxLagMs : Infinity),
    dirtyRatio: number("min.cleanable.dirty.ratio"),
    minLagMs: number("min.compaction.lag.ms"),
    maxLagMs,
    deleteRetentionMs: Math.min(number("delete.retention.ms"), horizonMsMax),
    retentionMs: limit("retention.ms"),
    retentionBytes: limit("retention.bytes"),
  }
}
