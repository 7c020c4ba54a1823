import { used } from "../judge/events.ts"
import type { Strike } from "./effects.ts"
import { partitionsInUse, partitionsOf } from "./partitions.ts"
import type { Stage } from "./stage.ts"

/** Only the fault `compact` cleans a log, so that every output is seen first, and runs without faults keep all their inputs. */
export const withoutCleaning = { "log.cleaner.enable": false, "log.retention.check.interval.ms": 2 ** 31 - 1 }

/** The application's topics that are configured for compaction, by the user or by the application. */
export function compactedTopics(stage: Stage): readonly string[] {
  if (/false/i.test(`${stage.setup.set?.["log.cleaner.enable"]}`)) return []
  const partitions = partitionsInUse(stage).filter(({ topic, isCompacted }) => isCompacted && !topic.startsWith("__"))
  return [...new Set(partitions.map(({ topic }) => topic))]
}

/** A record that the application has sent to its own group may stand for any input, so no exemption would fit its removal. */
function obstacleIn({ cluster, journal: { events, standing } }: Stage, topic: string): string | undefined {
  if (partitionsOf(cluster).some((one) => one.topic === topic && one.leader === null)) return `${topic} had no leader`
  const isWaiting =
    used(events, "commits").includes(topic) &&
    events.output.some((output) => output.sink === topic && !standing.isCommitted(output))
  return isWaiting ? `the application's group had not committed its own records in ${topic}` : undefined
}

function clean({ topics, journal }: Strike, topic: string): void {
  const removed = new Set(topics.compact(topic).map(({ partition, offset }) => `${topic}-${partition} ${offset}`))
  const { inputs, isCommitted } = journal.standing
  for (const input of inputs)
    if (removed.has(`${input.place?.partition} ${input.place?.offset}`) && !isCommitted(input))
      journal.add("cleaned", { id: input.id, key: input.key })
}

/** One pass of the log cleaner. Returns the cause if it could compact no topic. */
export async function compact(strike: Strike): Promise<string | undefined> {
  // The trigger may be an output that is still being recorded.
  await Promise.resolve()
  strike.topics.read()
  const all = compactedTopics(strike).map((topic) => ({ topic, obstacle: obstacleIn(strike, topic) }))
  const ready = all.filter(({ obstacle }) => !obstacle)
  for (const { topic } of ready) clean(strike, topic)
  return ready.length > 0 ? undefined : (all[0]?.obstacle ?? "no compacted topic was in use")
}
