import * as z from "zod"
import { count } from "../read/event-fields.ts"

const off = (description: string) => z.boolean().default(false).meta({ description })
const forPeople = count.optional().meta({ description: "Informational. The verdict does not depend on it." })

/** What a history of Kafka can say in its header. */
export const kafkaSettings = z.strictObject({
  minInsyncReplicas: forPeople,
  replicationFactor: forPeople,
  uncleanElection: off(
    "Whether a replica that lacks acknowledged records may become leader (unclean.leader.election.enable).",
  ),
  retries: off(
    "Whether non-idempotent producers retry automatically, which can duplicate a record, or consumers retry their commits.",
  ),
  otherProducers: off("Whether clients outside the history write records or commit offsets."),
  gaps: off("Whether an offset can have no record, even if the history shows no transaction."),
  compaction: z.boolean().optional().meta({
    description: "Whether compaction or retention may remove records. On by default with gaps and no transactions.",
  }),
  isolation: z.enum(["read_committed", "read_uncommitted"]).optional().meta({
    description: "The isolation.level of reads that do not specify one.",
  }),
  reset: z.enum(["earliest", "latest"]).default("latest").meta({
    description: "Where consumers begin if their group has no offset (auto.offset.reset).",
  }),
})
export type KafkaSettings = z.infer<typeof kafkaSettings>
