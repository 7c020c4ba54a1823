import type { StoredRecord } from "../../serve/index.ts"
import type { KafkaRunContext } from "../context/context.ts"
import { partitionsInUse, partitionsOf } from "../context/partitions.ts"
import { listUsed } from "../judge/events.ts"
import type { KafkaFaultContext } from "./definition.ts"

/*
 * Carries out the fault `compact`, and records which inputs it has removed before the application could process them.
 */

/** The application's topics that are configured for compaction, by the user or by the application. */
export function compactedTopics(context: KafkaRunContext): readonly string[] {
  if (/false/i.test(`${context.setup.set?.["log.cleaner.enable"]}`)) return []
  const partitions = partitionsInUse(context).filter(({ topic, isCompacted }) => isCompacted && !topic.startsWith("__"))
  return [...new Set(partitions.map(({ topic }) => topic))]
}

/**
 * Why a topic must not be compacted now. An uncommitted record that the application has written for its own group could
 * be the retry of any input. If it were removed, the judge would not know which input to exempt.
 */
function explainNotCompactable(
  { cluster, journal: { events, runState } }: KafkaRunContext,
  topic: string,
): string | undefined {
  if (partitionsOf(cluster).some((one) => one.topic === topic && one.leader === null)) return `${topic} had no leader`
  const isWaiting =
    listUsed(events, "commits").includes(topic) &&
    events.output.some((output) => output.sink === topic && !runState.isCommitted(output))
  return isWaiting ? `the application's group had not committed its own records in ${topic}` : undefined
}

/** Returns how many records were removed. */
async function clean({ topics, journal }: KafkaFaultContext, topic: string): Promise<number> {
  const records = await topics.compact(topic)
  const removed = new Set(records.map(({ partition, offset }) => `${topic}-${partition} ${offset}`))
  const { inputs, isCommitted } = journal.runState
  for (const input of inputs)
    if (removed.has(`${input.place?.partition} ${input.place?.offset}`) && !isCommitted(input))
      journal.add("cleaned", { id: input.id, key: input.key })
  return removed.size
}

const hasRepeatedKey = (records: readonly StoredRecord[]): boolean =>
  new Set(records.map(({ partition, key }) => `${partition} ${key}`)).size < records.length

/** One pass of the log cleaner. Returns the cause if it could compact no topic. */
export async function compact(faultContext: KafkaFaultContext): Promise<string | undefined> {
  // The trigger may be an output that is still being recorded.
  await Promise.resolve()
  faultContext.topics.read()
  const all = compactedTopics(faultContext).map((topic) => ({
    topic,
    obstacle: explainNotCompactable(faultContext, topic),
  }))
  const ready = all.filter(({ obstacle }) => !obstacle)
  const counts = await Promise.all(ready.map(({ topic }) => clean(faultContext, topic)))
  // The cleaner of a real broker may have been too slow.
  const { cluster } = faultContext
  if (!cluster.model && !counts.some(Boolean) && ready.some(({ topic }) => hasRepeatedKey(cluster.records(topic))))
    return "the log cleaner removed no record"
  return ready.length > 0 ? undefined : (all[0]?.obstacle ?? "no compacted topic was in use")
}
