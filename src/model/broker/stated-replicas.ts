// A topic can state the replicas of its partitions, in place of the keys from which Kafka would assign them.
//
// 1. `partitions` and `replicationFactor` get their defaults only after validation, so that a written value can be told from a default.
// 2. A complete configuration has all three keys, and is valid again.

import * as z from "zod"
import { partitionsMax } from "../sizes.ts"
import type { BrokerId } from "./ids.ts"
import type { ConfigError } from "./topics-config.ts"

export const replicationFactorMax = 7

const defaults = { partitions: 1, replicationFactor: 3 } as const

/**
 * The key `replicas` of a topic. Elsewhere a user can write a single value for a list. `needsList` forbids that for the inner
 * lists, where it would be ambiguous.
 */
export const statedReplicas = z
  .array(z.array(z.int().min(0)).min(1).max(replicationFactorMax).meta({ needsList: true }))
  .min(1)
  .max(partitionsMax)
  .optional()
  .describe(
    "The brokers of each partition, such as [[1, 2, 3], [2, 3, 4]]. The first of each list is the preferred leader. This sets `partitions` and `replicationFactor`. Default: Kafka's assignment.",
  )

/**
 * Marks a key that `replicas` replaces. A topic with `replicas` then gets no shared default for that key, and keeps no
 * earlier value of it.
 */
export const replacedByReplicas = { replacedBy: "replicas" } as const

/**
 * A count that follows from `replicas`. Its type is that after `withCounts`. The schema is optional, but is typed as if
 * it had a default, because `withCounts` fills it in later.
 */
export const impliedCount = (key: keyof typeof defaults, most: number, description: string) =>
  z
    .int()
    .min(1)
    .max(most)
    .optional()
    .meta({ default: defaults[key], description, ...replacedByReplicas }) as unknown as z.ZodDefault<z.ZodNumber>

interface WrittenTopic {
  readonly partitions?: number | undefined
  readonly expandsTo?: number | undefined
  readonly replicationFactor?: number | undefined
  readonly replicas?: readonly (readonly BrokerId[])[] | undefined
  readonly partitionIds?: readonly number[] | undefined
  readonly startIndex?: number | undefined
  readonly replicaShift?: number | undefined
}

/**
 * Fills in `partitions` and `replicationFactor`, from `replicas` or else from the defaults. Traces store the
 * configuration with its keys in this order, so the order must stay.
 */
export function withCounts<Topic extends WrittenTopic>(topic: Topic): Topic {
  const { partitions, expandsTo, replicationFactor, ...rest } = topic
  return {
    partitions: partitions ?? topic.replicas?.length ?? topic.partitionIds?.length ?? defaults.partitions,
    ...(expandsTo !== undefined && { expandsTo }),
    replicationFactor: replicationFactor ?? topic.replicas?.[0]?.length ?? defaults.replicationFactor,
    ...rest,
  } as Topic
}

/** Where the replicas of a topic contradict each other, or its other keys. */
export function findReplicaConflicts(topic: WrittenTopic): readonly ConfigError[] {
  const { replicas = [], partitionIds } = topic
  const count = topic.replicas?.length ?? topic.partitions ?? partitionIds?.length
  if (partitionIds?.some((id, at) => id <= (partitionIds[at - 1] ?? -1) || partitionIds.length !== count))
    return [{ path: ["partitionIds"], message: `expected ${count} ascending numbers, one for each partition` }]
  const size = replicas[0]?.length ?? 0
  if (size === 0) return []
  const compare = (key: keyof typeof defaults, count: number, what: string): readonly ConfigError[] =>
    (topic[key] ?? count) === count
      ? []
      : [{ path: [key], message: `expected ${count}, the number of ${what} in replicas, found ${topic[key]}` }]
  return [
    ...replicas.flatMap((brokers, index): ConfigError | [] => {
      const path = ["replicas", index]
      if (new Set(brokers).size < brokers.length)
        return { path, message: `expected each broker once, found ${brokers.join(", ")}` }
      const message = `expected as many brokers as partition 0 has, which is ${size}, found ${brokers.length}: Kafka creates no such topic`
      // The partitions of a real topic differ while some are reassigned.
      return brokers.length === size || partitionIds !== undefined ? [] : { path, message }
    }),
    ...compare("partitions", replicas.length, "lists"),
    ...compare("replicationFactor", size, "brokers of each list"),
    ...(["startIndex", "replicaShift"] as const)
      .filter((key) => topic[key] !== undefined)
      .map((key) => ({ path: [key], message: "expected it without replicas, which places each partition already" })),
  ]
}

export const findUnknownReplicas = (
  { replicas = [] }: WrittenTopic,
  known: ReadonlySet<BrokerId>,
): readonly ConfigError[] =>
  replicas.every((brokers) => brokers.every((id) => known.has(id)))
    ? []
    : replicas.flatMap((brokers, partition) =>
        brokers.flatMap((id, index): ConfigError | [] => {
          if (known.has(id)) return []
          const message = `expected a broker (${[...known].join(", ")}), found ${id}; kafka.brokers and kafka.brokerIds say which there are`
          return { path: ["replicas", partition, index], message }
        }),
      )
