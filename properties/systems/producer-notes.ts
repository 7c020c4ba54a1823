import type { AnyClusterConfig } from "../kafka/stored-partitions.ts"

/** An idempotent producer always uses acks=all, whatever `kafka.acks` says. */
export const listIgnoredKeys = ({ kafka: { producer, acks } }: AnyClusterConfig): readonly string[] =>
  producer === "idempotent" && !acks.includes("all") ? ["kafka.acks"] : []

/** Without this note, a pass would seem to cover acks=1 or acks=0. */
export const listProducerNotes = (config: AnyClusterConfig): readonly string[] =>
  listIgnoredKeys(config).map((key) => `No effect with kafka.producer=idempotent, which always uses acks=all: ${key}`)
