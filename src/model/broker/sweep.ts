import type { TopicConfig } from "./topics-config.ts"

interface SweptConfig {
  readonly prompt: readonly string[]
  readonly transactions?: object | undefined
  readonly kafka: { readonly brokers: number; readonly topics: Readonly<Record<string, TopicConfig>> }
}

/**
 * How the sweep makes a cluster small enough for exhaustive searches: it keeps one partition and few records, and lets
 * only one group of messages be delayed in each search. For each search, `promptGroups` lists the other groups, whose
 * messages are delivered at once. Groups that are prompt in the scenario stay prompt.
 *
 * The sweep is the series of small exhaustive searches that `check` runs. In the result, `about` is a phrase for its
 * report, `work` has the budgets for requests, and `settings` has the configuration overrides of each search.
 */
export function planClusterSweep(
  { prompt, kafka, transactions }: SweptConfig,
  promptGroups: readonly (readonly string[])[],
) {
  const withPrompt = (...groups: readonly string[]) => ({
    prompt: [...new Set([...prompt, "clients", "checkpoints", ...groups])].sort(),
  })
  // With transactions, all partitions stay, because a transaction can be torn only if it has several. `answers` and `verification`
  // are the values of `prompt` for the work of their coordinators and leaders.
  if (transactions !== undefined)
    return {
      about: "in one transaction",
      work: { transactionsBegun: 1, records: 0 },
      settings: promptGroups.map((groups) => withPrompt("answers", "verification", "fetchResponses", ...groups)),
    }
  const topics = Object.entries(kafka.topics).filter(([, { exists }]) => exists)
  const first = topics.slice(0, 1).map(
    ([name, topic]) =>
      [
        name,
        {
          ...topic,
          partitions: 1,
          ...(topic.partitionIds && { partitionIds: topic.partitionIds.slice(0, 1) }),
          ...(topic.replicas && { replicas: topic.replicas.slice(0, 1) }),
        },
      ] as const,
  )
  const onePartition = first.length === 0 ? {} : { "kafka.topics": Object.fromEntries(first) }
  return {
    ...(first.length > 0 && { about: "on one partition" }),
    work: { records: kafka.brokers > 2 ? 1 : 2 },
    settings: promptGroups.map((groups) => ({ ...onePartition, ...withPrompt(...groups) })),
  }
}
