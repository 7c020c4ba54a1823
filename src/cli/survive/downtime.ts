import { formatNames } from "../../commands/survive/sentences.ts"
import type { Survival } from "../../commands/survive/survival.ts"
import { formatCount } from "../../support/text.ts"

const units = Object.entries({ day: 86_400_000, hour: 3_600_000, minute: 60_000, second: 1000 })

/** In the largest unit that is exact, or that loses little by rounding down. */
function describeTime(ms: number): string {
  const [unit, size] = units.find(([, one]) => ms >= one && (ms % one === 0 || ms > 10 * one)) ?? ["millisecond", 1]
  return formatCount(Math.floor(ms / size), unit)
}

/** How long a broker may stay down, and what to do after that. A short report leaves out the limit that every cluster has. */
export function describeDowntime({ downtimeLimits }: Survival, showsAll: boolean, program: string): readonly string[] {
  // A limit is a `delete.retention.ms` with its compacted topics. It `isDefault` if those are only the internal topics,
  // with Kafka's default.
  if (downtimeLimits.every(({ isDefault }) => isDefault && !showsAll)) return []
  const limits = downtimeLimits.map(
    ({ ms, topics }) => `${describeTime(ms)} (${formatNames(topics, showsAll ? 500 : 3)})`,
  )
  const shown = showsAll || limits.length <= 3 ? limits : [...limits.slice(0, 2), "--all lists the longer limits"]
  return [
    `Compacted topics: a broker that is down must be back in sync within delete.retention.ms: ${shown.join("; ")}. If it returns later, it can bring back deleted keys or aborted records, or block read_committed consumers. See ${program} bugs returning-key`,
    "After a longer downtime, check that these partitions have a leader on another broker. Then remove their directories from the stopped broker, so that it replicates them from the start.",
  ]
}
