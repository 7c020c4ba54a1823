import * as z from "zod"
import { count } from "../read/event-fields.ts"

const off = (description: string) => z.boolean().default(false).meta({ description })
const durability = (name: string) =>
  count.optional().meta({ description: `The topics' ${name}. With 1, Kafka's guarantee does not cover a loss.` })

/** What a history of Kafka can say in its header. */
export const kafkaSettings = z.strictObject({
  minInsyncReplicas: durability("min.insync.replicas"),
  replicationFactor: durability("replication factor"),
  uncleanElection: off(
    "Whether a replica that lacks acknowledged records may become leader (unclean.leader.election.enable).",
  ),
  retries: off(
    "Whether non-idempotent producers retry automatically, which can duplicate a record, or consumers retry their commits.",
  ),
  otherProducers: off("Whether clients outside the history write records or commit offsets."),
  gaps: off("Whether an offset can have no record, even if the history shows no transaction."),
  compaction: off("Whether compaction or retention may remove records. Lost records are then not detected."),
  isolation: z.enum(["read_committed", "read_uncommitted"]).optional().meta({
    description: "The isolation.level of reads that do not specify one.",
  }),
  reset: z.enum(["earliest", "latest"]).default("latest").meta({
    description: "Where consumers begin if their group has no offset (auto.offset.reset).",
  }),
})
export type KafkaSettings = z.infer<typeof kafkaSettings> & {
  /** Requires that a record with acks=1 stays, like one with acks=all. */
  readonly trustsWeakAcks?: boolean
}
