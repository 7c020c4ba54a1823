import { z } from "zod"
import { count } from "../read/event-fields.ts"

const off = (description: string) => z.boolean().default(false).meta({ description })
const forPeople = count.optional().meta({ description: "For people. The verdict does not depend on it." })

/** What a history of Kafka can say in its header. */
export const kafkaSettings = z.strictObject({
  minInsyncReplicas: forPeople,
  replicationFactor: forPeople,
  uncleanElection: off("Whether a replica that lacks acknowledged records may lead (unclean.leader.election.enable)."),
  retries: off(
    "Whether producers without idempotence send records again by themselves, so that one can be there twice, or consumers do so with their commits.",
  ),
  otherProducers: off("Whether there are records, or committed offsets, that no line of the history sends."),
  gaps: off("Whether offsets can be without a record, also where the history shows no transaction."),
  compaction: z.boolean().optional().meta({
    description: "Whether records may vanish, as by compaction or retention. With gaps and no transaction, they may.",
  }),
  isolation: z.enum(["read_committed", "read_uncommitted"]).optional().meta({
    description: "The isolation.level of the reads that do not name theirs.",
  }),
  reset: z.enum(["earliest", "latest"]).default("latest").meta({
    description: "Where consumers begin if their group has no offset (auto.offset.reset).",
  }),
})
export type KafkaSettings = z.infer<typeof kafkaSettings>
